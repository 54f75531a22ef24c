package io.fleetgate.operator.oci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The registry client's limits on destinations, time and response size. */
class RegistryRequestsTest {
    @AutoClose
    private final RegistryFixture fixture;

    private final FakeRegistry registry;

    RegistryRequestsTest() throws IOException {
        fixture = new RegistryFixture();
        registry = fixture.registry;
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        try (FakeRegistry other = new FakeRegistry()) {
            registry.script("DELETE", exchange -> {
                exchange.getResponseHeaders().add("Location", "http://" + other.host() + "/v2/charts/web/manifests/v1");
                FakeRegistry.answer(exchange, 307, "");
            });

            assertThat(fixture.failure()).contains("it redirects to 127.0.0.1, and redirects are not followed");
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void endlessResponseIsTruncated() throws Exception {
        registry.script("DELETE", exchange -> {
            exchange.sendResponseHeaders(500, 0);
            byte[] block = new byte[64 << 10];
            for (int i = 0; i < 10_000; i++) {
                exchange.getResponseBody().write(block);
            }
        });

        assertThat(fixture.failure()).contains("returned HTTP 500 when");
    }

    @Test
    void silentRegistryTimesOut() throws Exception {
        registry.hold("DELETE");
        try (RegistryClient impatient = fixture.client(Duration.ofMillis(300))) {
            assertThat(impatient.delete(fixture.tag(), Optional.empty()))
                    .isInstanceOfSatisfying(
                            TagResponse.Failed.class,
                            failed -> assertThat(failed.message()).contains("did not respond within"));
        }
    }

    @Test
    void closedFenceSendsNothing() throws Exception {
        fixture.fence.set(Duration.ZERO);

        assertThat(fixture.delete()).isEqualTo(new TagResponse.Stopped());
        assertThat(registry.requests()).isEmpty();
    }

    @Test
    void inFlightRequestIsCancelledWhenTheFenceCloses() throws Exception {
        registry.hold("DELETE");
        CompletableFuture<TagResponse> answer = new CompletableFuture<>();
        Thread requiring = Thread.ofVirtual().start(() -> {
            try {
                answer.complete(fixture.delete());
            } catch (InterruptedException e) {
                answer.completeExceptionally(e);
            }
        });
        while (registry.requests().isEmpty()) {
            Thread.onSpinWait();
        }

        fixture.fence.set(Duration.ZERO);

        assertThat(answer.join()).isEqualTo(new TagResponse.Stopped());
        requiring.join();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "'', is not a valid registry host",
        "robot:hunter2@registry.example.com, 'spec.hostname of the Registry contains a user name or a password'",
        "registry.example.com/path, is not a valid registry host",
        "registry..example.com, is not a valid registry host",
        "registry.example.com:70000, is not a valid registry host",
        "'[1:::]', is not a valid registry host",
        "169.254.169.254, 'which is a blocked address'",
        "'[fe80::1]:5000', 'which is a blocked address'",
        "'[::ffff:169.254.169.254]', 'which is a blocked address'",
        "2852039166, 'which is a blocked address'",
        "0.0.0.0:5000, 'which is a blocked address'",
        "'[::a9fe:a9fe]', 'which is a blocked address'",
        "'[64:ff9b::a9fe:a9fe]', 'which is a blocked address'",
        "registry.invalid, 'cannot be resolved'"
    })
    void invalidOrForbiddenHostIsRejected(String host, String message) throws Exception {
        assertThat(fixture.client.delete(RegistryFixture.tagAt(host), Optional.empty()))
                .isInstanceOfSatisfying(
                        TagResponse.Failed.class,
                        failed -> assertThat(failed.message()).contains(message).doesNotContain("hunter2"));
    }

    @ParameterizedTest(name = "{0}:{1}")
    @CsvSource({"../secrets, v1", "charts/web, ../v1", "charts//web, v1", "Charts/web, v1", "charts/web, ''", "'', v1"})
    void invalidReferenceIsAbsent(String repository, String name) throws Exception {
        var tag = new RegistryTag(RegistryTag.Scheme.HTTP, registry.host(), repository, name);

        assertThat(fixture.client.delete(tag, Optional.empty())).isEqualTo(new TagResponse.Absent());
        assertThat(registry.requests()).isEmpty();
    }
}
