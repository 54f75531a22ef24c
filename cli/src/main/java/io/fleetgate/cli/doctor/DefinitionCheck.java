package io.fleetgate.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.core.object.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the cluster's CRDs match those that this CLI was built with. */
record DefinitionCheck(Installation installation) {
    /** Only their existence is checked, because the OpenBao operator may have installed its own. */
    static final Set<Kind<?>> THIRD_PARTY = Set.of(OpenBaoKinds.CLUSTER, OpenBaoKinds.RESTORE);

    /** Reports only the conflicts with other projects if there are any, because the fix for drift would overwrite them. */
    List<FailedCheck> drift() throws IOException {
        List<FailedCheck> conflicts = new UpstreamChecks(installation).definitions();
        if (!conflicts.isEmpty()) {
            return conflicts;
        }
        List<FailedCheck> found = new ArrayList<>();
        for (Kind<?> kind : installation.kinds()) {
            String name = kind.plural() + "." + kind.groupKind().group();
            problem(kind, name)
                    .ifPresent(problem -> found.add(new FailedCheck(
                            "the CustomResourceDefinition " + name + " " + problem, installation.reinstall())));
        }
        return found;
    }

    private Optional<String> problem(Kind<?> kind, String name) throws IOException {
        JsonNode live = installation.find("apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name);
        if (live.isMissingNode()) {
            return Optional.of("is missing");
        }
        return THIRD_PARTY.contains(kind)
                ? Optional.empty()
                : differences(
                                comparedFields(Installation.shipped(name + ".yaml"), kind),
                                comparedFields(live, kind),
                                kind.version())
                        .findFirst()
                        .map(path -> "differs from the CRD of this Fleetgate version at "
                                + path.replace(".schema.openAPIV3Schema", "").replace(".properties.", "."));
    }

    private static JsonNode comparedFields(JsonNode definition, Kind<?> kind) {
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(version -> version.path("name").asText().equals(kind.version()))
                .<JsonNode>map(version -> version.<ObjectNode>deepCopy().retain("served", "schema", "subresources"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static Stream<String> differences(JsonNode wanted, JsonNode live, String path) {
        if (wanted.isObject() && live.isObject()) {
            return Stream.concat(wanted.propertyStream(), live.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .flatMap(field -> differences(wanted.path(field), live.path(field), path + "." + field));
        }
        boolean isSame = (wanted.isNumber() && live.isNumber())
                ? wanted.decimalValue().compareTo(live.decimalValue()) == 0
                : wanted.equals(live);
        return isSame ? Stream.empty() : Stream.of(path);
    }
}
