package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.certs.CertificateFile;
import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.fixture.Golden;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Injects one fault for each check. If the doctor suggests a command to fix it, the test runs that command. */
class DoctorE2E {
    private static final String PATCH = "kubectl patch validatingwebhookconfiguration fleetgate --type=json --patch=";

    @AutoClose
    private static Release release;

    private static Pod webhook;
    private static Pod operator;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        release.install("").output();
        webhook = release.start("webhook");
        operator = release.start("operator");
        webhook.awaitReady();
        release.awaitClosed();
        release.await(() -> doctor("").succeeded());
    }

    @AfterEach
    void restartPodsAndAwaitHealthy() throws IOException, InterruptedException {
        if (!operator.process().isRunning()) {
            operator = release.start("operator");
        }
        if (!webhook.process().isRunning()) {
            webhook = release.start("webhook");
            webhook.awaitReady();
        }
        release.await(
                () -> doctor("").succeeded() && release.trusted().certificates().size() == 1);
    }

    @Test
    void aHealthyInstallationPassesEveryCheck() throws IOException, InterruptedException {
        assertReports("healthy", 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            crds        | kubectl patch crd releases.solar.opendefense.cloud --type=json --patch='[{op: remove, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/priority}]'
            permissions | kubectl delete rolebinding fleetgate-webhook-rules --namespace fleetgate-system
            scope       | PATCH'[{op: remove, path: /webhooks/0/namespaceSelector}]'
            fail-open   | PATCH'[{op: add, path: /metadata/annotations/fleetgate.io~1fail-open, value: "true"}, {op: add, path: /webhooks/0/failurePolicy, value: Ignore}]'
            edited      | PATCH'[{op: add, path: /webhooks/0/objectSelector, value: {matchLabels: {a: b}}}]'
            rules       | kubectl patch configmap fleetgate-rules --namespace fleetgate-system --patch='{"data": {"rules.yaml": "rules: {types: warn}"}}'
            deleted     | kubectl delete validatingwebhookconfiguration fleetgate
            """)
    void manualChangesAreFoundAndTheSuggestedCommandFixesThem(String golden, String fault)
            throws IOException, InterruptedException {
        release.shell(fault.replace("PATCH", PATCH)).output();

        assertReportsAndFix(golden);
    }

    @Test
    void aMissingPermissionToSetOwnerReferencesIsFound() throws IOException, InterruptedException {
        String edit = "kubectl get clusterrole fleetgate-operator --output=yaml | sed 's,%s,%s,' | kubectl replace -f-";
        release.shell(edit.formatted("profiles/finalizers", "profiles/other")).output();

        try {
            Poll.untilAsserted(() -> assertThat(doctor("").stdout())
                    .contains("the ServiceAccount fleetgate-operator may not update profiles/finalizers"));
        } finally {
            release.shell(edit.formatted("profiles/other", "profiles/finalizers"))
                    .output();
        }
    }

    @Test
    void anOrphanedFinalizerCanBeRemoved() throws IOException, InterruptedException {
        String grants = ServedKind.namespaced(SolarKinds.REFERENCE_GRANT).path("default");
        release.person()
                .create(
                        grants,
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: ReferenceGrant, metadata: {name: held, finalizers: [example.com/hold]}, spec: {}}");
        release.person().delete(grants + "/held");

        assertThat(release.shell("fleetgate doctor").exitCode()).isZero();
        assertReportsAndFix("finalizers");
    }

    /** The operator is stopped so that its renderer leaves the planted statuses alone. */
    @Test
    void stuckAndFailedRenderTasksAreGroupedByCause() throws IOException, InterruptedException {
        operator.close();
        String retrying = "{type: JobScheduled, status: \"False\", reason: AuthFailed, message: the password is wrong}";
        try {
            createTask("retried-1", retrying);
            createTask("retried-2", retrying);
            createTask(
                    "failed",
                    "{type: JobFailed, status: \"True\", reason: InvalidInput, message: the entrypoint is missing}");
            createTask("waiting", "");

            assertReports("render-tasks", 1);
        } finally {
            release.shell("kubectl delete rendertasks --all --namespace default")
                    .output();
        }
    }

    @Test
    void aWrongCaBundleIsFoundWhileTheOperatorIsDown() throws IOException, InterruptedException {
        operator.close();
        release.publish(
                CertificateSet.issue(SubjectAltNames.loopback(), Instant.now()).text(CertificateFile.CA_CERTIFICATE));

        assertReports("ca-bundle", 1);
    }

    @Test
    void aCertificateThatNobodyRenewsIsFoundBeforeItExpires() throws IOException, InterruptedException {
        operator.close();
        Instant longAgo = Instant.now().minus(Duration.ofDays(360));
        CertificateSet old = CertificateSet.issue(SubjectAltNames.loopback(), longAgo);
        ObjectNode files = JsonNodeFactory.instance.objectNode();
        old.contents().forEach((file, text) -> files.put(file.fileName(), text));
        release.person().patch("secrets/fleetgate-webhook-tls", "{stringData: " + files + "}");
        release.publish(old.text(CertificateFile.CA_CERTIFICATE));
        webhook.awaitLog(CaBundle.read(old.text(CertificateFile.CERTIFICATE))
                .certificates()
                .getFirst()
                .getSerialNumber()
                .toString(16));

        assertReports("expiry", 1);
    }

    @Test
    void anUnavailableWebhookIsFoundAndDependentChecksAreUnknown() throws IOException, InterruptedException {
        webhook.close();

        assertReports("endpoints", 1);
    }

    @Test
    void aStoreThatCannotBeReadIsFoundWithItsCause() throws IOException, InterruptedException {
        release.shell("kubectl delete crd registrybindings.solar.opendefense.cloud")
                .output();
        webhook.awaitLog("RegistryBinding.*cache is out of sync");

        assertReportsAndFix("stores");
    }

    @Test
    void missingReadPermissionsAreReportedInsteadOfPassingChecks() throws IOException, InterruptedException {
        Completed report = doctor("--kubeconfig="
                + release.controlPlane()
                        .serviceAccountKubeconfig("default", "default")
                        .toAbsolutePath());

        assertThat(report.exitCode()).isEqualTo(3);
        assertThat(report.stdout()).isEmpty();
        assertThat(report.stderr()).contains("deployments/fleetgate-operator", "403");
    }

    private static void createTask(String name, String condition) throws IOException, InterruptedException {
        release.person()
                .create(
                        ServedKind.namespaced(SolarKinds.RENDER_TASK).path("default"),
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: RenderTask, metadata: {name: " + name
                                + "}, spec: {baseURL: registry.example.test}}");
        release.shell("kubectl patch rendertask " + name + " --namespace default --subresource=status --type=merge"
                        + " --patch='status: {conditions: [" + condition + "]}'")
                .output();
    }

    private static void assertReportsAndFix(String golden) throws IOException, InterruptedException {
        try {
            assertReports(golden, 1);
        } finally {
            for (String line : doctor("").stdout().lines().toList()) {
                if (line.startsWith("    $ ") && !line.contains("--selector")) {
                    release.shell(line.substring(6)).output();
                }
            }
        }
    }

    /** A fault reaches the caches of the API server and the webhook only after a moment, so the doctor may have to run again. */
    private static void assertReports(String golden, int exitCode) throws IOException, InterruptedException {
        Poll.untilAsserted(() -> {
            Completed report = doctor("");
            assertThat(report.stderr()).isEmpty();
            Golden.assertPrinted(
                    "doctor/" + golden + ".txt",
                    report.stdout()
                            .replace(release.address("8443"), "WEBHOOK")
                            .replaceAll("\\d{4}-\\S+Z", "TIME")
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(report.exitCode()).isEqualTo(exitCode);
        });
    }

    private static Completed doctor(String options) throws IOException, InterruptedException {
        return release.shell("fleetgate doctor --stuck-after=0 " + options);
    }
}
