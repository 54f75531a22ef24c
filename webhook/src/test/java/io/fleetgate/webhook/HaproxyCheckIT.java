package io.fleetgate.webhook;

import static io.fleetgate.webhook.WatchedCluster.config;
import static io.fleetgate.webhook.WatchedCluster.ingress;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Admission with and without an HAProxy binary. A shell script stands in for it, and must not fork. */
@Timeout(60)
class HaproxyCheckIT {
    private static final String INGRESSES = "networking.k8s.io/v1/ingresses";
    private static final String NAMES =
            "frontend web{% for i in resources.watched.List() %}\\n  # {{ i.metadata.name }}{% endfor %}\\n";

    /** Logs each call, and rejects a configuration that contains "bad". */
    private static final String REJECTS_BAD = """
            echo called >> %s
            while read -r line; do case "$line" in
              *bad*) echo '[ALERT]    (1) : config : parsing [haproxy.cfg:2] : unknown keyword' >&2; exit 1;;
            esac; done < haproxy.cfg
            """;

    @TempDir
    private Path folder;

    @AutoClose
    private WatchedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new WatchedCluster(folder);
        cluster.configs.put(config("shop", "edge", INGRESSES, NAMES, ""));
    }

    @Test
    void aChangeAfterWhichHaproxyWouldNotStartIsDeniedWithTheLine() throws Exception {
        cluster.open(haproxy(REJECTS_BAD.formatted(folder.resolve("calls"))));

        JsonNode denied = cluster.create(ingress("shop", "bad", ""));
        JsonNode allowed = cluster.create(ingress("shop", "good", ""));

        assertThat(denied.at("/status/message").asText())
                .isEqualTo(
                        "spec.haproxyConfig renders a configuration that HAProxy rejects: haproxy.cfg:2: unknown keyword;"
                                + " fix the object, or contact the owner of HAProxyTemplateConfig shop/edge");
        assertThat(allowed.path("allowed").asBoolean()).as(allowed.toString()).isTrue();
    }

    @Test
    void anAcceptedConfigurationIsNotCheckedAgain() throws Exception {
        Path calls = folder.resolve("calls");
        cluster.open(haproxy(REJECTS_BAD.formatted(calls)));

        cluster.create(ingress("shop", "good", ""));
        cluster.create(ingress("shop", "good", ""));

        assertThat(Files.readAllLines(calls)).hasSize(1);
    }

    @Test
    void aCrashedHaproxyGivesNoDecision() throws Exception {
        cluster.open(haproxy("kill -9 $$"));

        HttpResponse<String> ingress = cluster.review("CREATE", ingress("shop", "good", ""), "null");
        HttpResponse<String> config = cluster.review("CREATE", config("shop", "other", INGRESSES, NAMES, ""), "null");

        assertThat(ingress.statusCode()).isEqualTo(503);
        assertThat(ingress.body()).contains("CheckUnavailable");
        assertThat(config.statusCode()).isEqualTo(503);
        assertThat(config.body()).contains("CheckUnavailable");
    }

    @Test
    void aHangingHaproxyTimesOutAtTheDeadline() throws Exception {
        cluster.open(haproxy("while :; do :; done"), "decision-timeout=500ms");

        HttpResponse<String> answer = cluster.review("CREATE", ingress("shop", "good", ""), "null");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("DeadlineExceeded");
    }

    @Test
    void withoutHaproxyOnlyTheConfigGetsAWarning() throws Exception {
        cluster.open();

        JsonNode config = cluster.create(config("shop", "other", INGRESSES, NAMES, ""));
        JsonNode ingress = cluster.create(ingress("shop", "good", ""));

        assertThat(config.path("warnings"))
                .singleElement()
                .asString()
                .contains("was not validated with HAProxy: only sections, quotes and names were checked");
        assertThat(ingress.path("warnings")).isEmpty();
    }

    @Test
    void withHaproxyAValidConfigGetsNoWarning() throws Exception {
        cluster.open(haproxy("exit 0"));

        JsonNode config = cluster.create(config("shop", "other", INGRESSES, NAMES, ""));

        assertThat(config.path("allowed").asBoolean()).as(config.toString()).isTrue();
        assertThat(config.path("warnings")).isEmpty();
    }

    private String haproxy(String script) throws IOException {
        Path file = Files.createFile(
                folder.resolve("haproxy"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return "haproxy-binary=" + Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    }
}
