package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.fleet.Metrics;
import io.fleetgate.e2e.image.Image;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.process.Programs;
import io.fleetgate.e2e.registry.Authentication;
import io.fleetgate.e2e.registry.LocalRegistry;
import io.fleetgate.e2e.registry.RegistryRequest;
import io.fleetgate.e2e.run.Sample;
import io.fleetgate.operator.applying.Person;
import io.fleetgate.operator.applying.TestedConfig;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An upgrade from each release, over what that release stored. */
class UpgradeE2E {
    static final Path FILES = Path.of("src/test/resources/upgrade").toAbsolutePath();
    static final String FLEET = "apis/solar.opendefense.cloud/v1alpha1/namespaces/shop/";
    private static final String ACCOUNTS = "system:serviceaccount:fleetgate-system:";
    private static final String KEPT =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, namespace: $NS}, data: {%s} }";
    private static final String PRUNED = "{apiVersion: v1, kind: ConfigMap, metadata: {name: pruned, namespace: $NS} }";

    /** The operator has finished when it has renewed its Lease this often without another write. */
    private static final int QUIET_RENEWALS = 4;

    private final Map<String, Pod> running = new LinkedHashMap<>();

    @AutoClose
    private Release release;

    @AutoClose
    private LocalRegistry registry;

    @AutoClose
    private Site shop;

    private ControlPlane controlPlane;
    private TestedConfig config;
    private Path released;
    private String values;

    @BeforeEach
    void startControlPlane() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        controlPlane = release.controlPlane();
        registry = LocalRegistry.http(controlPlane.logs(), new Authentication.Anonymous());
        shop = new Site(new Person(Administrator.config(controlPlane), "shop"), "shop");
        config = new TestedConfig(shop.person(), "edge");
        values = " --values=%s --set=webhook.url=https://%2$s/validate,operator.settings.webhook-replicas=%2$s"
                .formatted(FILES.resolve("values.yaml"), release.address("8443"));
    }

    @Test
    void anUpgradeFromTheLastReleasePushesNoChartAgain() throws IOException, InterruptedException {
        install("0.2.0");
        storeObjectsOfEachFeature();
        PushedRollout rollout = new PushedRollout(release, registry);
        rollout.editAVersionWhileATargetIsPaused();
        awaitQuiet();
        Map<String, String> digests = rollout.digests();
        List<RegistryRequest> writes = rollout.registryWrites();

        assertAnUpgradeKeepsWhatIsStored();

        assertThat(rollout.digests()).isEqualTo(digests);
        assertThat(rollout.registryWrites()).isEqualTo(writes);
        assertTheNewProgramsChangeWhatTheOldOnesStored();
        Poll.untilAsserted(() -> assertThat(rollout.digests())
                .as("the change adds a chart of app and a bootstrap of edge")
                .containsAllEntriesOf(digests)
                .hasSize(digests.size() + 2));
    }

    @Test
    @Tag(Sample.EXCLUDED)
    void whatTheFirstReleaseStoredKeepsItsIdentityAndKeepsWorking() throws IOException, InterruptedException {
        controlPlane.apply(Files.readString(FILES.resolve("profile-finalizers.yaml")));
        install("0.1.0");
        storeObjectsOfEachFeature();
        release.await(() -> {
            shop.person().get(FLEET + "rendertasks").path("items").forEach(this::reportPushed);
            return shop.person().get(FLEET + "renderartifacts").path("items").size() == 2;
        });
        awaitQuiet();
        controlPlane.kubectl("delete", "clusterrolebinding/profile-finalizers").output();

        assertAnUpgradeKeepsWhatIsStored();

        assertTheNewProgramsChangeWhatTheOldOnesStored();
        Poll.untilAsserted(
                () -> assertThat(registry.tags("shop/bootstrap-edge")).containsExactly("v0.0.1"));
    }

    private void assertAnUpgradeKeepsWhatIsStored() throws IOException, InterruptedException {
        Path bundle = controlPlane.logs().resolve("released.json");
        release.shell(released.resolve("dist/bin/fleetgate") + " bundle >" + bundle)
                .output();
        Map<String, JsonNode> stored = storedObjects();
        assertThat(stored.keySet())
                .contains(
                        "ConfigMap/edge-inventory-0",
                        "ConfigMap/kept",
                        "OpenBaoTenant/shop",
                        "Secret/fleetgate-webhook-tls")
                .extracting(name -> name.split("/")[0])
                .contains("ReleaseBinding", "RenderTask", "RenderBinding", "RenderArtifact", "ResourceQuota", "Role");
        JsonNode caBundle = caBundle();
        long position = controlPlane.auditLog().length();

        upgrade();

        assertThat(storedObjects()).containsExactlyInAnyOrderEntriesOf(stored);
        assertThat(caBundle()).isEqualTo(caBundle);
        assertThat(controlPlane.auditLog().entriesFrom(position))
                .filteredOn(entry -> entry.verb().startsWith("delete"))
                .as("only the Deployments' Pods are deleted")
                .allMatch(entry -> entry.resource().equals("pods"));
        assertTheOldBundlePlansAsANewOne(bundle);
        assertARestartWritesOnlyLeasesAndTheEpoch();
    }

    private void install(String version) throws IOException, InterruptedException {
        released = Programs.builtBy(Path.of("baseline", "build"), version).folder();
        controlPlane.apply(Files.readString(FILES.resolve("prerequisites.yaml")));
        release.helm("install fleetgate " + released.resolve("deploy/chart") + values)
                .output();
        start(release.image().withProgramsOf(released.resolve("dist")));
        release.awaitClosed();
        Deploy.awaitOwnerKinds(controlPlane);
    }

    private void storeObjectsOfEachFeature() throws IOException, InterruptedException {
        controlPlane.apply(Files.readString(FILES.resolve("objects.yaml")).replace("$REGISTRY", registry.host()));
        shop.awaitPieces(BoundaryObject.values());
        config.apply(KEPT.formatted("a: one, b: two"), PRUNED);
    }

    /** 0.1.0 has no renderer. */
    private void reportPushed(JsonNode task) {
        JsonNode spec = task.path("spec");
        shop.person().patch(FLEET + "rendertasks/" + task.at("/metadata/name").asText() + "/status", """
                        {status: {chartURL: 'oci://%s/%s:%s', conditions: [
                          {type: JobSucceeded, status: 'True', reason: Done, message: '', lastTransitionTime: '2026-11-30T12:00:00Z'}]}}
                        """.formatted(
                        registry.host(),
                        spec.path("repository").asText(),
                        spec.path("tag").asText()));
    }

    /** The old programs run until Helm has finished, as in a rolling update. */
    private void upgrade() throws IOException, InterruptedException {
        release.upgrade("--dry-run=server");
        release.helm("upgrade fleetgate " + Helm.CHART + values).output();
        restart();
        release.start("dry-run").awaitReady();
        controlPlane
                .kubectl(
                        "wait",
                        "--for=condition=Ready",
                        "--namespace=shop",
                        "target/edge",
                        "profile/app",
                        "haproxytemplateconfig/edge")
                .output();
        awaitQuiet();

        assertThat(release.firstWebhook("fleetgate").path("failurePolicy").asText())
                .isEqualTo("Fail");
        assertThat(release.create(SolarKinds.PROFILE, "{\"releaseRef\": {\"name\": \"app\"}, \"targetSelector\": {}}")
                        .stderr())
                .as("the rule selects-everything is still enforced")
                .contains("denied", "selects every Target that the Profile can access");
    }

    private void assertTheOldBundlePlansAsANewOne(Path bundle) throws IOException, InterruptedException {
        String plan = "fleetgate plan --verbose -f " + FILES.resolve("change.yaml") + " --with ";
        Path current = bundle.resolveSibling("current.json");
        release.shell("fleetgate bundle >" + current).output();

        assertThat(release.shell(plan + bundle).output())
                .contains("shop/edge", BoundaryObject.QUOTA.objectName())
                .isEqualTo(release.shell(plan + current).output());
    }

    /** Each leader writes its epoch to every inventory, to fence out the previous leader. */
    private void assertARestartWritesOnlyLeasesAndTheEpoch() throws IOException, InterruptedException {
        long position = controlPlane.auditLog().length();

        restart();
        release.await(() ->
                writesFrom(position).stream().anyMatch(write -> write.name().equals("edge-inventory-0")));
        awaitQuiet();

        assertThat(writesFrom(position))
                .filteredOn(write -> !write.resource().equals("leases"))
                .extracting(write -> write.resource() + "/" + write.name())
                .containsExactly("configmaps/edge-inventory-0");
    }

    private void assertTheNewProgramsChangeWhatTheOldOnesStored() throws IOException, InterruptedException {
        controlPlane.apply(Files.readString(FILES.resolve("change.yaml")));
        config.apply(KEPT.formatted("a: three"));

        assertThat(shop.person().get("configmaps/kept").path("data")).hasToString("{\"a\":\"three\"}");
        assertThat(shop.person().finds("configmaps/pruned")).isFalse();
        shop.await(BoundaryObject.QUOTA, "/spec/hard/pods", "\"20\"");
    }

    private void start(Image image) throws IOException, InterruptedException {
        for (String component : List.of("webhook", "operator", "provisioner")) {
            running.put(component, release.start(component, image));
        }
        for (Pod pod : running.values()) {
            pod.awaitReady();
        }
    }

    /** Returns when the new operator leads and has reconciled everything. It renews its Lease long before that. */
    private void restart() throws IOException, InterruptedException {
        running.values().forEach(Pod::close);
        start(release.image());
        String scrape = "curl --silent --insecure " + running.get("operator").awaitReady() + "/metrics";
        release.await(() -> Metrics.of(release.shell(scrape).output()).isQuiet());
    }

    private void awaitQuiet() throws IOException, InterruptedException {
        long position = controlPlane.auditLog().length();
        release.await(() -> {
            List<String> renewals = writesFrom(position).reversed().stream()
                    .takeWhile(write -> write.resource().equals("leases"))
                    .map(AuditEntry::name)
                    .toList();
            return Stream.of("fleetgate-operator", "fleetgate-provisioner")
                    .allMatch(lease -> Collections.frequency(renewals, lease) >= QUIET_RENEWALS);
        });
    }

    /** The requests of Fleetgate's programs that can change a stored object. */
    private List<AuditEntry> writesFrom(long position) throws IOException {
        return controlPlane
                .auditLog()
                .entriesFrom(position)
                .filter(entry -> entry.isWrite() && entry.user().startsWith(ACCOUNTS))
                .filter(entry -> !entry.resource().endsWith("reviews"))
                .filter(entry -> !entry.json().path("requestURI").asText().contains("dryRun=All"))
                .toList();
    }

    /** The UID, finalizers, owners and content of the tenant, the certificate Secret and the objects in {@code shop}. */
    private Map<String, JsonNode> storedObjects() throws IOException, InterruptedException {
        String kinds = SolarKinds.ALL.stream()
                .map(kind -> kind.plural() + ".solar.opendefense.cloud,")
                .collect(
                        Collectors.joining(
                                "",
                                "",
                                "haproxytemplateconfigs,openbaoclusters,configmaps,roles,rolebindings,resourcequotas,limitranges"));
        Map<String, JsonNode> objects = new TreeMap<>();
        for (String query :
                List.of("-n shop " + kinds, "-n fleetgate-system openbaotenant/shop secret/fleetgate-webhook-tls")) {
            String list =
                    controlPlane.kubectl(("get -o json " + query).split(" ")).output();
            for (JsonNode item : new JsonMapper().readTree(list).path("items")) {
                String name = item.path("kind").asText() + "/"
                        + item.at("/metadata/name").asText();
                item.withObject("metadata").retain("uid", "finalizers", "ownerReferences");
                objects.put(name, ((ObjectNode) item).without("status"));
            }
        }
        // The chart's own Roles follow the chart.
        objects.keySet().removeIf(name -> name.endsWith("-templates"));
        return objects;
    }

    private JsonNode caBundle() {
        return release.firstWebhook("fleetgate").at("/clientConfig/caBundle");
    }
}
