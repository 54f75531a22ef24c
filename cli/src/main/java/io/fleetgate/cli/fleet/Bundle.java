package io.fleetgate.cli.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.admission.Feature;
import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.discovery.Discovery;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.Pages;
import io.fleetgate.cluster.watch.StoredTree;
import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.LastApplied;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.dryrun.request.RefusedException;
import io.fleetgate.process.Setting;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Exports the cluster objects that plans depend on. Any read error aborts the export, because a missing object would
 * count as absent offline.
 */
public final class Bundle {
    private static final String SETTINGS_KIND = "BundleSettings";
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");

    private final ApiServer server;
    private final Consumer<String> progress;
    private final Map<ObjectId, ObjectNode> objects = new TreeMap<>();

    /** {@code progress} receives the name of each resource that is read. */
    public Bundle(ApiServer server, Consumer<String> progress) {
        this.server = server;
        this.progress = progress;
    }

    static boolean isSettings(ObjectNode object) {
        return object.path("kind").asText().equals(SETTINGS_KIND);
    }

    /** The settings that are recorded in a bundle among the objects. */
    public static Map<String, String> settingsIn(List<ObjectNode> objects) {
        Map<String, String> settings = new HashMap<>();
        objects.stream()
                .filter(Bundle::isSettings)
                .forEach(object ->
                        object.path("data").forEachEntry((name, value) -> settings.put(name, value.asText())));
        return settings;
    }

    /**
     * The settings, followed by the sorted objects without Secret data.
     *
     * @param namespace of the installation
     */
    public List<ObjectNode> capture(String namespace) throws IOException {
        Map<String, String> settings = settings(namespace);
        Decisions decisions = Decisions.of(settings);
        for (Feature feature : List.of(Feature.ROLLOUTS, Feature.TEMPLATES)) {
            if (!decisions.disabled().contains(feature)) {
                add(feature);
            }
        }
        for (Watch watch : watches(decisions.scope())) {
            add(watch);
        }
        if (decisions.rules().tenantPolicy().tenancy() instanceof Tenancy.Multi) {
            addTenants();
        }
        ObjectNode first = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "fleetgate.io/v1")
                .put("kind", SETTINGS_KIND);
        first.putObject("metadata").put("name", "fleetgate");
        settings.forEach(first.putObject("data")::put);
        return Stream.concat(Stream.of(first), SecretReads.withoutSecrets(objects.values()).stream())
                .toList();
    }

    private Map<String, String> settings(String namespace) throws IOException {
        JsonNode webhook = server.find("apis/apps/v1/namespaces/" + namespace + "/deployments/fleetgate-webhook");
        if (webhook.isMissingNode()) {
            throw RefusedException.options("there is no Deployment fleetgate-webhook in " + namespace
                    + " to take the settings from; give --namespace");
        }
        Map<String, String> settings = new TreeMap<>(Map.of(Decisions.NAMESPACE, namespace));
        for (Setting setting : Decisions.SETTINGS) {
            String option = "--" + setting.name() + "=";
            webhook.at("/spec/template/spec/containers/0/args")
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(argument -> argument.startsWith(option))
                    .forEach(argument -> settings.put(setting.name(), argument.substring(option.length())));
        }
        server.find("api/v1/namespaces/" + namespace + "/configmaps/fleetgate-rules")
                .path("data")
                .optional(Decisions.RULES)
                .ifPresent(rules -> settings.put(Decisions.RULES, rules.asText()));
        return settings;
    }

    private List<Watch> watches(ScopePolicy scope) {
        return objects.entrySet().stream()
                .filter(each -> each.getKey().kind().equals(HapticKinds.TEMPLATE_CONFIG))
                .map(each ->
                        ValidationEligibility.of(FleetObject.read(HapticKinds.TEMPLATE_CONFIG, each.getValue()), scope))
                .flatMap(eligibility -> eligibility.eligible().stream())
                .flatMap(config -> config.watches().entries().stream())
                .filter(watch -> !watch.selectsNothing())
                .distinct()
                .toList();
    }

    private void add(Watch watch) throws IOException {
        GroupVersionResource resource = watch.resource();
        for (String namespace : watch.namespaces().orElse(Set.of(""))) {
            list(
                    resource,
                    namespace,
                    "?labelSelector=" + URLEncoder.encode(watch.labels().toString(), StandardCharsets.UTF_8));
        }
        if (watch.needsNamespaces()) {
            list(NAMESPACES, "", "");
        }
        if (!BuiltInKinds.hasGroup(resource.group())
                && server.find("apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + resource.resource() + "."
                                + resource.group())
                        instanceof ObjectNode definition) {
            keep(definition);
        }
    }

    private void add(Feature feature) throws IOException {
        for (Kind<?> kind : feature.kinds()) {
            list(ServedKind.namespaced(kind).resource(), "", "");
        }
    }

    private void addTenants() throws IOException {
        list(NAMESPACES, "", "");
        add(Feature.TENANTS);
        for (BoundaryObject object : BoundaryObject.values()) {
            list(
                    ServedKind.namespaced(object.kind()).resource(),
                    "",
                    "?fieldSelector=metadata.name%3D" + object.in("").key().name());
        }
    }

    private void list(GroupVersionResource resource, String namespace, String query) throws IOException {
        progress.accept("reading " + resource);
        String path = Discovery.path(resource.apiVersion()) + (namespace.isEmpty() ? "" : "/namespaces/" + namespace)
                + "/" + resource.resource();
        try {
            new Pages(server).forEach(path + query, this::keep);
        } catch (IOException e) {
            throw new IOException(resource + " cannot be listed, so no bundle was written: " + e.getMessage(), e);
        }
    }

    /** Keeps what a plan needs to merge as kubectl does. The last-applied annotation itself may contain secret values. */
    private void keep(ObjectNode object) {
        Kind<?> kind = FleetgateKinds.CATALOG.kindOf(object);
        StoredTree.removeLastApplied(LastApplied.keepFieldNames(object).withObject("metadata"));
        objects.put(new ObjectId(kind, Watch.key(object)), object);
    }
}
