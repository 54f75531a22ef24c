package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.certs.CertificateFile;
import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.SubjectAltNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Externally issued certificates. The test stands in for cert-manager, or for an administrator who provides files. */
class CertificateModesE2E {
    private final CertificateSet issued = CertificateSet.issue(SubjectAltNames.loopback(), Instant.now());
    private final String bundle = Base64.getEncoder()
            .encodeToString(issued.text(CertificateFile.CA_CERTIFICATE).getBytes(StandardCharsets.UTF_8));

    @AutoClose
    private final Release release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");

    CertificateModesE2E() throws IOException, InterruptedException {}

    @Test
    void filesWithoutACaUseTheCaBundleFromTheValues() throws IOException, InterruptedException {
        release.install("--set=certificates.mode=files,certificates.secretName=mine,webhook.caBundle=" + bundle)
                .output();

        store("mine", CertificateFile.CERTIFICATE, CertificateFile.KEY);

        assertClosedWithoutTheOperatorsCertificates();
    }

    @Test
    void certManagerMustBeInstalledAndOwnsTheCaBundle() throws IOException, InterruptedException {
        assertThat(release.install("--set=certificates.mode=cert-manager").stderr())
                .contains("this cluster has no cert-manager");
        for (String kind : List.of("Certificate", "Issuer")) {
            release.person().create("apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                    {metadata: {name: %1$ss.cert-manager.io}, spec: {group: cert-manager.io, scope: Namespaced, names: {plural: %1$ss, kind: %2$s},
                      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""".formatted(
                            kind.toLowerCase(Locale.ROOT), kind));
        }
        release.await(() -> release.shell("kubectl api-resources --api-group=cert-manager.io --output=name")
                        .stdout()
                        .lines()
                        .count()
                == 2);
        release.install("--set=certificates.mode=cert-manager").output();

        String[] source = release.person()
                .get(Release.WEBHOOK_CONFIGS + "fleetgate")
                .at("/metadata/annotations/cert-manager.io~1inject-ca-from")
                .asText()
                .split("/");
        store(
                release.person()
                        .get("apis/cert-manager.io/v1/namespaces/" + source[0] + "/certificates/" + source[1])
                        .at("/spec/secretName")
                        .asText(),
                CertificateFile.CERTIFICATE,
                CertificateFile.KEY,
                CertificateFile.CA_CERTIFICATE);
        release.publish(issued.text(CertificateFile.CA_CERTIFICATE));

        assertClosedWithoutTheOperatorsCertificates();
    }

    private void store(String secret, CertificateFile... files) {
        ObjectNode texts = JsonNodeFactory.instance.objectNode();
        Stream.of(files).forEach(file -> texts.put(file.fileName(), issued.text(file)));
        release.person()
                .create(
                        "secrets",
                        "{metadata: {name: " + secret + "}, type: kubernetes.io/tls, stringData: " + texts + "}");
    }

    private void assertClosedWithoutTheOperatorsCertificates() throws IOException, InterruptedException {
        release.start("operator");
        release.start("webhook").awaitReady();
        release.awaitClosed();
        release.upgrade("");

        assertThat(release.firstWebhook("fleetgate").path("failurePolicy").asText())
                .isEqualTo("Fail");
        assertThat(release.firstWebhook("fleetgate")
                        .at("/clientConfig/caBundle")
                        .asText())
                .isEqualTo(bundle);
        assertThat(release.controlPlane().auditLog().entriesFrom(0))
                .filteredOn(entry -> entry.user().contains(":fleetgate-"))
                .isNotEmpty()
                .noneMatch(entry -> entry.isForbidden() || entry.resource().equals("secrets"));
    }
}
