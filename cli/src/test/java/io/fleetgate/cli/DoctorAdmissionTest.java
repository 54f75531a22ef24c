package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.tenancy.provision.AdmissionDependencies;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorAdmissionTest {
    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";

    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    @Test
    void aWebhookConfigurationMustOptOutOfTheAksEnforcer() throws IOException {
        register("", "");
        assertThat(doctor()).contains("""
                problem  scope
                    fleetgate lacks the annotation admissions.enforcer/disabled, so AKS would edit its namespaceSelector
                    $ kubectl annotate validatingwebhookconfiguration fleetgate --overwrite admissions.enforcer/disabled=true
                """);

        register("'admissions.enforcer/disabled': 'true'", "");
        assertThat(doctor()).contains("ok       scope");
    }

    @Test
    void aMissingAdmissionPolicyIsReported() throws IOException {
        server.put(
                "/apis/apps/v1/namespaces/fleetgate-system/deployments/fleetgate-operator",
                "{'spec': {'template': {'spec': {'containers': [{'args': ['--tenancy=multi']}]}}}}");
        server.put(
                "/api/v1/namespaces/fleetgate-system/configmaps/fleetgate-rules",
                "{'data': {'rules.yaml': 'rules: {}'}}");
        for (String name : AdmissionDependencies.POLICIES) {
            server.put(ADMISSION + "validatingadmissionpolicies/" + name, "{}");
            server.put(ADMISSION + "validatingadmissionpolicybindings/" + name, "{}");
        }
        assertThat(doctor()).contains("ok       rules");

        server.fail(ADMISSION + "validatingadmissionpolicies/fleetgate-tenant-marker", 404);
        assertThat(doctor()).contains("""
                problem  rules
                    the ValidatingAdmissionPolicy fleetgate-tenant-marker is missing, so no tenant is provisioned
                """);
    }

    @Test
    void aMissingSecretPathIsReported() throws IOException {
        register("", "");
        assertThat(doctor()).contains("""
                problem  authentication
                    configs.fleetgate.io has no secret path, so the webhook does not render templates
                """);

        String secret = "f".repeat(32);
        register("", "'path': '/validate/" + secret + "'");
        assertThat(doctor()).doesNotContain("has no secret path", secret);
    }

    private void register(String annotations, String service) {
        server.put(ADMISSION + "validatingwebhookconfigurations/fleetgate", """
                {'metadata': {'name': 'fleetgate', 'annotations': {%s}},
                 'webhooks': [{'name': 'configs.fleetgate.io', 'failurePolicy': 'Ignore', 'clientConfig': {'service': {%s}}}]}
                """.formatted(annotations, service));
    }

    private String doctor() throws IOException {
        return server.run(folder, "doctor").out();
    }
}
