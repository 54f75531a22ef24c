package io.fleetgate.operator.oci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.operator.oci.TagResponse.Fault;
import io.fleetgate.operator.oci.http.Budget;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.oci.http.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Registry authentication, and which hosts receive the credentials. */
class AuthorizationTest {
    private static final String WEB = "charts/web:v1";
    private static final Login ROBOT = new Login(FakeRegistry.USER, FakeRegistry.PASSWORD);

    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    @AutoClose
    private final RegistryClient client = client(TokenServers.OWN);

    AuthorizationTest() throws IOException {
        registry.push(WEB);
    }

    @Test
    void aTokenIsFetchedWithTheLogin() throws Exception {
        registry.letIn(FakeRegistry.Guard.TOKEN);

        assertThat(delete(ROBOT)).isEqualTo(new TagResponse.Deleted());
        assertThat(registry.requests())
                .containsExactly(
                        "DELETE /v2/charts/web/manifests/v1", "GET /token", "DELETE /v2/charts/web/manifests/v1");
    }

    @Test
    void credentialsAreSentOnlyAfterAChallenge() throws Exception {
        registry.letIn(FakeRegistry.Guard.BASIC);

        assertThat(delete(ROBOT)).isEqualTo(new TagResponse.Deleted());
        assertThat(registry.asked("DELETE")).isEqualTo(2);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({
        "TOKEN, stranger, 401: check that the credentials",
        "BASIC, stranger, 401 UNAUTHORIZED when deleting charts/web:v1: check that the credentials",
        "TOKEN, '', 401: the request had no credentials",
        "BASIC, '', 401 UNAUTHORIZED when deleting charts/web:v1: the request had no credentials"
    })
    void rejectedLoginIsACredentialsError(FakeRegistry.Guard guard, String user, String message) throws Exception {
        registry.letIn(guard);

        TagResponse answer = user.isEmpty() ? delete() : delete(new Login(user, "hunter2"));

        assertThat(answer).isInstanceOfSatisfying(TagResponse.Failed.class, failed -> {
            assertThat(failed.fault()).isEqualTo(Fault.CREDENTIALS);
            assertThat(failed.message()).contains(registry.host(), message).doesNotContain("hunter2");
        });
        assertThat(registry.has(WEB)).isTrue();
    }

    @Test
    void httpsRegistryCannotNameAPlainHttpTokenServer() throws Exception {
        var tag = new RegistryTag(RegistryTag.Scheme.HTTPS, "registry.example.com", "charts/web", "v1");
        var authorization = new Authorization(
                tag,
                Action.DELETE,
                Optional.of(ROBOT),
                new TokenServers(Set.of("127.0.0.1")),
                new Requests(Network.DIRECT),
                new Budget(Duration.ofSeconds(1), () -> Duration.ofMinutes(1)));

        assertThatThrownBy(
                        () -> authorization.canMeet(List.of("Bearer realm=\"http://" + registry.host() + "/token\"")))
                .hasMessageContaining("whose URL is invalid or not HTTPS");
        assertThat(registry.requests()).isEmpty();
    }

    @Test
    void untrustedTokenServerIsNotContacted() throws Exception {
        registry.letIn(FakeRegistry.Guard.TOKEN);
        registry.letInBy("http://localhost:" + port() + "/token");

        assertThat(delete(ROBOT))
                .isInstanceOfSatisfying(
                        TagResponse.Failed.class,
                        failed -> assertThat(failed.message())
                                .contains(
                                        "requires the token server localhost, which is not trusted",
                                        "--token-servers=localhost"));
        assertThat(registry.asked("GET")).isZero();
    }

    @Test
    void trustedTokenServerIsContacted() throws Exception {
        registry.letIn(FakeRegistry.Guard.TOKEN);
        registry.letInBy("http://localhost:" + port() + "/token");

        try (RegistryClient trusting = client(new TokenServers(Set.of("localhost")))) {
            assertThat(trusting.delete(tag(registry.host()), Optional.of(ROBOT)))
                    .isEqualTo(new TagResponse.Deleted());
        }
    }

    private static RegistryClient client(TokenServers servers) {
        return new RegistryClient(Network.DIRECT, servers, () -> Duration.ofMinutes(1), Duration.ofSeconds(5));
    }

    private String port() {
        return registry.host().substring(registry.host().indexOf(':') + 1);
    }

    private TagResponse delete() throws InterruptedException {
        return client.delete(tag(registry.host()), Optional.empty());
    }

    private TagResponse delete(Login login) throws InterruptedException {
        return client.delete(tag(registry.host()), Optional.of(login));
    }

    private static RegistryTag tag(String host) {
        return new RegistryTag(RegistryTag.Scheme.HTTP, host, "charts/web", "v1");
    }
}
