package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.admission.Feature;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each feature alone. Upgrades switch from one to the next, so the CRDs and objects of the earlier ones stay. */
class FeaturesE2E {

    private static final Map<Feature, String> OBJECTS =
            Map.of(Feature.ROLLOUTS, """
            apiVersion: solar.opendefense.cloud/v1alpha1
            kind: Registry
            metadata: {name: site, namespace: default}
            spec: {hostname: site.example}
            """, Feature.TEMPLATES, """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: edge, namespace: fleetgate-system}
            spec:
              k8sResources:
                greeting:
                  template: "{apiVersion: v1, kind: ConfigMap, metadata: {name: greeting, namespace: fleetgate-system}}"
            """, Feature.TENANTS, """
            apiVersion: openbao.org/v1alpha1
            kind: OpenBaoTenant
            metadata: {name: shop, namespace: fleetgate-system}
            spec: {targetNamespace: shop}
            """);

    private final List<Pod> pods = new ArrayList<>();

    @AutoClose
    private Release release;

    @TempDir
    private Path folder;

    @Test
    void eachFeatureRunsAlone() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        for (Feature feature : Feature.values()) {
            Files.writeString(file(feature), OBJECTS.get(feature));
        }
        release.shell("""
                kubectl create namespace shop
                kubectl create serviceaccount openbao-operator-controller --namespace fleetgate-system
                kubectl create serviceaccount planner
                kubectl create clusterrolebinding planner --clusterrole=cluster-admin --serviceaccount=default:planner
                """).output();

        release.install(only(Feature.ROLLOUTS) + " --set=dryRun.enabled=true --set-json=templates.apply="
                        + "[{\"group\":\"\",\"resource\":\"configmaps\",\"namespaces\":[\"fleetgate-system\"]}]")
                .output();
        assertThat(release.shell("kubectl get crd --output=name").output().lines())
                .hasSameSizeAs(SolarKinds.ALL);
        assertRunsAlone(Feature.ROLLOUTS, List.of(SolarKinds.PROFILE), "Ready");
        assertThat(plan(Feature.TEMPLATES).stdout())
                .startsWith("denied")
                .contains("templates are disabled in this installation, and no definition of");
        assertThat(plan(Feature.TENANTS).stdout()).startsWith("denied").contains("tenants.enabled=true");

        switchTo(Feature.TEMPLATES);
        assertRunsAlone(Feature.TEMPLATES, List.of(HapticKinds.TEMPLATE_CONFIG), "Ready");
        assertThat(plan(Feature.ROLLOUTS).output())
                .contains("rollouts are disabled in this installation, so this Registry was not planned");

        switchTo(Feature.TENANTS);
        assertRunsAlone(Feature.TENANTS, List.of(), "Provisioned");
        assertThat(release.firstWebhook("fleetgate-tenants")
                        .path("failurePolicy")
                        .asText())
                .isEqualTo("Fail");
        release.shell("kubectl get --filename=" + folder).output();
        assertThat(release.person().finds("configmaps/greeting")).isTrue();
    }

    private void assertRunsAlone(Feature feature, List<Kind<?>> owners, String condition)
            throws IOException, InterruptedException {
        long start = release.controlPlane().auditLog().length();
        for (String component : List.of("webhook", "dry-run", "operator")) {
            pods.add(release.start(component));
        }
        if (feature == Feature.TENANTS) {
            pods.add(release.start("provisioner"));
        }
        for (Pod pod : pods) {
            pod.awaitReady();
        }
        release.awaitClosed();
        Deploy.awaitOwnerKinds(release.controlPlane(), owners);

        assertThat(plan(feature).output()).startsWith("changed").doesNotContain("are disabled");
        release.shell("kubectl apply -f %1$s && kubectl wait --for=condition=%2$s --timeout=60s -f %1$s"
                        .formatted(file(feature), condition))
                .output();
        Poll.untilAsserted(() -> {
            Completed doctor = release.shell("fleetgate doctor");
            assertThat(doctor.exitCode()).as(doctor.stdout() + doctor.stderr()).isZero();
        });
        assertThat(release.shell("fleetgate bundle").output())
                .contains(feature.kinds().getFirst().apiVersion());

        List<String> otherGroups = Feature.kindsWithout(Set.of(feature)).stream()
                .map(kind -> kind.groupKind().group())
                .toList();
        assertThat(release.controlPlane().auditLog().entriesFrom(start))
                .filteredOn(request -> request.user().startsWith("system:serviceaccount:fleetgate-system:"))
                .isNotEmpty()
                .noneMatch(AuditEntry::isForbidden)
                .noneMatch(request -> otherGroups.contains(request.group()));
        assertThat(release.shell("helm get manifest fleetgate --namespace fleetgate-system")
                        .output())
                .doesNotContain(otherGroups);
    }

    private void switchTo(Feature feature) throws IOException, InterruptedException {
        for (Pod pod : pods) {
            pod.process().stop();
        }
        pods.clear();
        release.upgrade(only(feature));
    }

    private Completed plan(Feature feature) throws IOException, InterruptedException {
        Path ca = Files.write(
                folder.resolve("ca.crt"),
                release.firstWebhook("fleetgate").at("/clientConfig/caBundle").binaryValue());
        return release.shell("FLEETGATE_TOKEN=%s fleetgate plan --server https://%s --ca-file %s -f %s"
                .formatted(
                        release.controlPlane().serviceAccountToken("default", "planner"),
                        release.address("8444"),
                        ca,
                        file(feature)));
    }

    private Path file(Feature feature) {
        return folder.resolve(feature + ".yaml");
    }

    private static String only(Feature enabled) {
        return Stream.of(Feature.values())
                .map(feature -> feature + ".enabled=" + (feature == enabled))
                .collect(Collectors.joining(",", "--set=", ""));
    }
}
