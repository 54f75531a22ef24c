package io.fleetgate.webhook.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.http.Dispatcher;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.read.ConfigMapReader;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules from a ConfigMap, with a healthy and a failing API server. */
@Timeout(60)
class RulesConfigMapIT {
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final Duration STALE_AFTER = Duration.ofSeconds(1);
    private static final String WARN = "rules: {unique-name-format: warn}";
    private static final String STALE = "ConfigMap system/rules: stale for more than 1 s";

    private final Set<String> requests = ConcurrentHashMap.newKeySet();

    /** The server does not respond while a test holds this lock. */
    private final Object freeze = new Object();

    private final KubernetesMockServer server =
            new KubernetesMockServer(new Context(), new MockWebServer(), new HashMap<>(), dispatcher(), false);

    private volatile MockResponse response;
    private RulesConfigMap rules;

    @BeforeEach
    void start() {
        respond(404, "{}");
        server.init(InetAddress.ofLiteral("127.0.0.1"), 0);
        rules = follow();
    }

    @AfterEach
    void close() {
        rules.close();
        server.destroy();
    }

    @Test
    void theConfigMapIsPolledWithGetFromCreationToDeletion() throws Exception {
        rules.awaitLoaded();
        AdmissionRules defaults = rules.current();
        assertThat(rules.notices()).containsExactly("ConfigMap system/rules: does not exist; the default rules apply");

        store("rules.yaml", WARN);
        await(() -> rules.notices().isEmpty());
        assertThat(rules.current()).isNotSameAs(defaults);

        respond(404, "{}");
        await(() -> rules.notices().toString().contains("does not exist"));
        assertThat(requests).containsExactly("GET /api/v1/namespaces/system/configmaps/rules");
    }

    @Test
    void aFrozenServerKeepsTheRulesAndReportsThemStaleUntilItRecovers() throws Exception {
        store("rules.yaml", WARN);
        await(() -> rules.missing().isEmpty() && rules.notices().isEmpty());
        AdmissionRules held = rules.current();

        synchronized (freeze) {
            await(() -> !rules.notices().isEmpty());

            assertThat(rules.notices())
                    .singleElement()
                    .asString()
                    .startsWith(STALE)
                    .endsWith("; the previous rules stay in effect");
            assertThat(rules.missing()).isEmpty();
            assertThat(rules.current()).isSameAs(held);
        }

        await(() -> rules.notices().isEmpty());
        assertThat(rules.current()).isSameAs(held);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            401 | {}                                        | HTTP 401; authentication failed
            403 | {}                                        | HTTP 403; access denied
            500 | {}                                        | HTTP 500
            200 | no JSON                                   | invalid or oversized JSON
            200 | {"kind": "ConfigMap", "data": {"rules.yam | invalid or oversized JSON
            200 | {"kind": "Status"}                        | expected kind ConfigMap
            """)
    @Execution(ExecutionMode.CONCURRENT)
    void anErrorOrMalformedResponseKeepsTheRules(int status, String body, String cause) {
        store("rules.yaml", WARN);
        await(() -> rules.missing().isEmpty() && rules.notices().isEmpty());
        AdmissionRules held = rules.current();

        respond(status, body);
        await(() -> !rules.notices().isEmpty());

        assertThat(rules.notices())
                .singleElement()
                .asString()
                .startsWith(STALE + ", ")
                .contains(cause);
        assertThat(rules.current()).isSameAs(held);
    }

    @Test
    void noRulesAreAvailableUntilTheFirstReadSucceeds() throws Exception {
        respond(403, "{}");
        try (RulesConfigMap unknown = follow()) {
            await(() -> unknown.missing().toString().contains("HTTP 403"));
            assertThat(unknown.notices()).isEmpty();

            store("rules.yaml", WARN);
            unknown.awaitLoaded();
            assertThat(unknown.missing()).isEmpty();
        }
    }

    @Test
    void anUnreachableServerIsReportedAsTheCause() throws Exception {
        rules.awaitLoaded();

        server.destroy();
        await(() -> rules.notices().size() == 2);

        assertThat(rules.notices()).last().asString().startsWith(STALE + ", the API server cannot be reached: ");
    }

    @Test
    void aConfigMapWithoutTheKeyKeepsTheRules() {
        store("rules.yaml", WARN);
        await(() -> rules.missing().isEmpty() && rules.notices().isEmpty());
        AdmissionRules held = rules.current();

        store("rules", WARN);
        await(() -> rules.notices().toString().contains("has no key"));

        assertThat(rules.notices())
                .startsWith(
                        "ConfigMap system/rules: has no key rules.yaml; put the rules under that key",
                        "the previous rules stay in effect");
        assertThat(rules.current()).isSameAs(held);
    }

    private RulesConfigMap follow() {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getPort())
                .build();
        return RulesConfigMap.start(
                new ConfigMapReader(ClusterClient.create(config), "system", "rules"), INTERVAL, STALE_AFTER);
    }

    /** Expectations cannot be replaced atomically, and a poll in between would see a deleted ConfigMap. */
    private Dispatcher dispatcher() {
        return new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                requests.add(request.getMethod() + " " + request.getPath());
                synchronized (freeze) {
                    return response;
                }
            }
        };
    }

    private void store(String key, String text) {
        respond(200, "{\"kind\": \"ConfigMap\", \"data\": {\"%s\": \"%s\"}}".formatted(key, text));
    }

    private void respond(int status, String body) {
        response = new MockResponse().setResponseCode(status).setBody(body);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("nanoseconds").isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }
}
