package io.fleetgate.webhook;

import static io.fleetgate.webhook.WatchedCluster.config;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The validation tests of a config run during its admission. */
@Timeout(60)
class ConfigTestsIT {
    private static final String PASSES = "{\"type\":\"contains\",\"pattern\":\"global\"}";
    private static final String FAILS = "{\"type\":\"contains\",\"pattern\":\"backend\"}";
    private static final String NEEDS_HAPROXY = "{\"type\":\"haproxy_valid\"}";

    @TempDir
    private Path folder;

    @AutoClose
    private WatchedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new WatchedCluster(folder);
    }

    @Test
    void aConfigWhoseTestsFailIsDeniedWithEachOfThem() throws Exception {
        cluster.open();

        JsonNode denied = cluster.create(tested("global", "\"a\":" + test(PASSES) + ",\"b\":" + test(FAILS)));
        JsonNode allowed = cluster.create(tested("global", "\"a\":" + test(PASSES)));

        assertThat(denied.at("/status/message").asText())
                .isEqualTo("spec.validationTests: 1/2 tests failed; b, contains haproxy.cfg: no match for backend;"
                        + " fix the template or the test");
        assertThat(allowed.path("allowed").asBoolean()).as(allowed.toString()).isTrue();
    }

    @Test
    void aConfigWhoseTestsFailedAlreadyIsNotLocked() throws Exception {
        cluster.open();
        String stored = tested("global", "\"b\":" + test(FAILS));

        JsonNode other = cluster.update(stored, tested("global\\n  daemon", "\"b\":" + test(FAILS)));
        JsonNode worse = cluster.update(stored, tested("global", "\"b\":" + test(FAILS) + ",\"c\":" + test(FAILS)));

        assertThat(other.path("allowed").asBoolean()).as(other.toString()).isTrue();
        assertThat(other.path("warnings").toString()).contains("with or without this change, 1/1 tests failed");
        assertThat(worse.path("allowed").asBoolean(true)).isFalse();
        assertThat(worse.at("/status/message").asText())
                .contains("; c, contains")
                .doesNotContain("; b, contains");
    }

    @Test
    void withoutHaproxyItsAssertionsAreSkippedWithOneWarning() throws Exception {
        cluster.open();

        JsonNode answer = cluster.create(tested("global", "\"a\":" + test(NEEDS_HAPROXY)));

        assertThat(answer.path("allowed").asBoolean()).as(answer.toString()).isTrue();
        assertThat(answer.path("warnings")).singleElement().asString().contains("1 assertion was not checked");
    }

    @Test
    void withRequireHaproxyASkippedAssertionFails() throws Exception {
        cluster.open("require-haproxy=true");

        JsonNode answer = cluster.create(tested("global", "\"a\":" + test(NEEDS_HAPROXY)));

        assertThat(answer.at("/status/message").asText())
                .contains("an HAProxy binary is required, but none is configured");
    }

    private static String test(String assertion) {
        return "{\"assertions\":[" + assertion + "]}";
    }

    private static String tested(String template, String tests) {
        return config("shop", "edge", "networking.k8s.io/v1/ingresses", template, "")
                .replace("\"haproxyConfig\"", "\"validationTests\":{" + tests + "},\"haproxyConfig\"");
    }
}
