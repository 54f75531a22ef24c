package io.fleetgate.e2e.haproxy;

import static io.fleetgate.e2e.installation.FleetgateProcess.WEBHOOK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.certs.Trust;
import io.fleetgate.e2e.process.Command;
import io.fleetgate.e2e.process.ManagedProcess;
import io.fleetgate.e2e.process.Programs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Admission of configs by a webhook that uses Debian's HAProxy. */
class ReviewedByHaproxyE2E {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path LAUNCHER = Path.of("../..", "dist", "bin", WEBHOOK);
    private static final String ACCEPTED = """
            defaults
              timeout connect 5s
              timeout client 5s
              timeout server 5s
            frontend web
              mode http
              bind 127.0.0.1:8080
            """;

    @TempDir
    private Path folder;

    @AutoClose
    private ManagedProcess webhook;

    private URI validate;

    @BeforeEach
    void start() throws Exception {
        String binary = Programs.ofDebian("haproxy", "usr/sbin/haproxy");
        webhook = ManagedProcess.start(
                "webhook",
                Command.of(List.of(
                        LAUNCHER.toString(),
                        "--listen=127.0.0.1:0",
                        "--store=dir:" + Files.createDirectory(folder.resolve("fleet")),
                        "--cert-dir=" + folder.resolve("certificates"),
                        "--decision-timeout=20s",
                        "--haproxy-binary=" + binary)),
                folder);
        validate = URI.create(webhook.awaitLine("^ready (https://127\\.0\\.0\\.1:\\d+)$", LIMIT)
                        .group(1)
                + "/validate");
    }

    @Test
    void aConfigIsAdmittedOnlyWhereHaproxyWouldStartWithWhatItRenders() throws Exception {
        JsonNode accepted = review(ACCEPTED, "");
        JsonNode rejected = review(ACCEPTED + "  this-is-not-haproxy\n", "");

        assertThat(accepted.path("allowed").asBoolean()).as(accepted.toString()).isTrue();
        assertThat(accepted.path("warnings")).isEmpty();
        assertThat(rejected.at("/status/message").asText())
                .isEqualTo(
                        "spec.haproxyConfig renders a configuration that HAProxy rejects: haproxy.cfg:8: unknown keyword"
                                + " 'this-is-not-haproxy' in 'frontend' section; correct the template");
    }

    @Test
    void validationTestsAlsoUseHaproxy() throws Exception {
        JsonNode accepted = review(ACCEPTED, "haproxy_valid");

        assertThat(accepted.path("allowed").asBoolean()).as(accepted.toString()).isTrue();
        assertThat(accepted.path("warnings")).isEmpty();
    }

    /** @param assertion the type of the one assertion of the config's one test; empty for no test */
    private JsonNode review(String rendered, String assertion) throws Exception {
        JsonMapper json = new JsonMapper();
        var review =
                json.createObjectNode().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        var request = review.putObject("request")
                .put("uid", "u-1")
                .put("operation", "CREATE")
                .put("namespace", "shop")
                .put("name", "edge");
        request.putObject("kind")
                .put("group", "haproxy-haptic.org")
                .put("version", "v1alpha1")
                .put("kind", "HAProxyTemplateConfig");
        var spec = request.putObject("object")
                .put("apiVersion", "haproxy-haptic.org/v1alpha1")
                .put("kind", "HAProxyTemplateConfig")
                .putObject("spec");
        spec.putObject("haproxyConfig").put("template", rendered);
        if (!assertion.isEmpty()) {
            spec.withObject("/validationTests/starts")
                    .putArray("assertions")
                    .addObject()
                    .put("type", assertion);
        }
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(Trust.inFile(folder.resolve("certificates").resolve("ca.crt")))
                .build()) {
            var post = HttpRequest.newBuilder(validate)
                    .timeout(LIMIT)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(review.toString()));
            return json.readTree(
                            client.send(post.build(), BodyHandlers.ofString()).body())
                    .path("response");
        }
    }
}
