package io.fleetgate.dryrun;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.document.Document;
import io.fleetgate.document.Limits;
import io.fleetgate.object.FleetObject;
import io.fleetgate.object.Kind;
import io.fleetgate.object.ObjectKey;
import io.fleetgate.object.PrintedSize;
import io.fleetgate.object.TreeSize;
import io.fleetgate.plan.PlannedKinds;
import io.fleetgate.plan.Proposal;
import io.fleetgate.plan.rendered.WatchedConfigs;
import io.fleetgate.scope.KindScope;
import io.fleetgate.scope.KindScopes;
import io.fleetgate.store.Allowance;
import io.fleetgate.text.PrintableText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The proposals of one request, each object at most once. A document proposes the object that it is; with the annotation
 * {@code fleetgate.io/operation: delete} its deletion; an AdmissionReview what its request does.
 */
final class Proposals {
    private static final String OPERATION = "fleetgate.io/operation";
    private static final String OPERATION_PATH = "metadata.annotations['" + OPERATION + "']";

    private static final long MOST_PRINTED = 3L * Limits.DEFAULT.bytes();
    private static final int LONGEST_NAME = 1_024;
    private static final Set<String> FREE_FORM = Set.of("annotations", "values", "userdata");
    private static final KindScopes IN_NAMESPACES = (_, _) -> KindScope.NAMESPACED;

    private final String namespace;
    private final SourceMap sources;
    private final Allowance time;
    private long defaults;
    private long printed;
    private final WatchedConfigs watched;
    private final List<Proposal> proposals = new ArrayList<>();
    private final Map<List<Object>, String> places = new HashMap<>();

    /**
     * None yet.
     *
     * @param namespace of what is written without one
     * @param watched says which others there are
     */
    Proposals(WatchedConfigs watched, String namespace, SourceMap sources, Allowance time) {
        this.namespace = namespace;
        this.sources = sources;
        this.time = time;
        this.watched = watched;
    }

    List<Proposal> all() {
        return proposals;
    }

    /** Adds what a document proposes. */
    void add(Document document, Function<Document, Proposal> reviews) {
        ObjectNode json = document.json();
        if (json.path("kind").asText().equals("AdmissionReview")
                && json.path("apiVersion").asText().startsWith("admission.k8s.io/")) {
            add(reviews.apply(document), place(document));
        } else {
            addObject(document);
        }
    }

    /**
     * Adds the deletion of an object that the URL names.
     *
     * @param marker {@code KIND/NAMESPACE/NAME}
     */
    void addDelete(String marker) {
        String[] parts = marker.split("/", -1);

        Kind<?> kind = PlannedKinds.CATALOG
                .find(parts[0])
                .or(() -> watchedKind(parts[0], marker))
                .orElseThrow(
                        () -> RefusedException.options("delete=" + marker + " names a kind that is not known here"));
        if (parts[1].isEmpty() == isInNamespace(kind)) {
            throw RefusedException.options("delete=" + marker + ": "
                    + (parts[1].isEmpty()
                            ? "the namespace is missing; write KIND/NAMESPACE/NAME"
                            : kind.name() + " is in no namespace; write KIND//NAME"));
        }
        add(new Proposal.Delete(kind, new ObjectKey(parts[1], parts[2]), 0, 0), "delete=" + marker);
    }

    private Optional<Kind<?>> watchedKind(String name, String marker) {
        Set<Kind<?>> called = watched.kindsCalled(name);
        if (called.size() > 1) {
            throw RefusedException.options("delete=" + marker + " may mean "
                    + called.stream().map(kind -> kind.groupKind().toString()).collect(Collectors.joining(" or "))
                    + "; write one of these");
        }
        return called.stream().findFirst();
    }

    private boolean isInNamespace(Kind<?> kind) {
        return kind.isKnown() || watched.apis().of(kind.apiVersion(), kind.name()) != KindScope.CLUSTER;
    }

    private void addObject(Document document) {
        boolean isOurs = PlannedKinds.CATALOG.kindOf(document.json()).isKnown();
        (isOurs ? IN_NAMESPACES : watched.apis()).giveNamespace(document.json(), namespace);
        FleetObject<?> object = PlannedKinds.CATALOG.read(defaulted(document));
        String operation = object.metadata().annotations().get(OPERATION);
        if (operation != null && !operation.equals("delete")) {
            throw RefusedException.documents(sources.place(document.index(), document.lineOf(OPERATION_PATH)) + ": "
                    + OPERATION_PATH + " has another value than delete, the only operation; write that, or remove it");
        }
        add(
                operation == null
                        ? new Proposal.Apply(object, document)
                        : new Proposal.Delete(object.kind(), object.key(), document.index(), document.line()),
                place(document));
    }

    /** A definition among the documents may have large defaults, for each of thousands. */
    private ObjectNode defaulted(Document document) {
        ObjectNode stored = watched.apis().defaulted(document.json(), time);
        defaults += TreeSize.of(stored) - TreeSize.of(document.json());
        if (defaults > Limits.DEFAULT.bytes()) {
            throw RefusedException.documents(
                    place(document) + ": with their defaults the documents are too large; send fewer at a time");
        }
        return stored;
    }

    private void add(Proposal proposal, String place) {
        String other = places.putIfAbsent(List.of(proposal.kind(), proposal.key()), place);
        if (other != null) {
            throw RefusedException.documents(place + ": " + proposal.kind().name() + " " + proposal.key() + " is also "
                    + other + "; keep one of them (nothing was judged)");
        }
        if (proposal instanceof Proposal.Apply apply) {
            requireShowable(apply.object(), place);
        }
        proposals.add(proposal);
    }

    /** A name is repeated for every target that it reaches. */
    private void requireShowable(FleetObject<?> object, String place) {
        printed += PrintedSize.of(object.document());
        if (printed > MOST_PRINTED) {
            throw RefusedException.documents(place + ": written out as YAML, the documents have more than "
                    + MOST_PRINTED + " bytes; send fewer lines at a time");
        }
        if (SolarKinds.ALL.contains(object.kind())) {
            endlessNames(object.document()).findFirst().ifPresent(field -> {
                throw RefusedException.documents(place + ": " + PrintableText.quoted(field) + " has more than "
                        + LONGEST_NAME + " characters; write a name there");
            });
        }
    }

    private static Stream<String> endlessNames(JsonNode part) {
        return part.propertyStream()
                .filter(field -> !FREE_FORM.contains(field.getKey()))
                .flatMap(field -> field.getValue().asText().length() > LONGEST_NAME
                                && field.getKey().matches("(?i).*name(space)?")
                        ? Stream.of(field.getKey())
                        : endlessNames(field.getValue()).map(below -> field.getKey() + "." + below));
    }

    private String place(Document document) {
        return sources.place(document.index(), document.line());
    }
}
