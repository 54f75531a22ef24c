package io.fleetgate.operator.oci;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.operator.oci.TagResponse.Fault;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tag deletion for each possible registry response. */
class RegistryClientTest {
    @AutoClose
    private final RegistryFixture fixture;

    private final FakeRegistry registry;

    RegistryClientTest() throws IOException {
        fixture = new RegistryFixture();
        registry = fixture.registry;
    }

    @Test
    void aTagIsDeleted() throws Exception {
        assertThat(fixture.delete()).isEqualTo(new TagResponse.Deleted());
        assertThat(registry.has(RegistryFixture.WEB)).isFalse();
        assertThat(registry.requests()).containsExactly("DELETE /v2/charts/web/manifests/v1");
    }

    @Test
    void aTagThatIsNotThereIsAsGoodAsDeleted() throws Exception {
        fixture.delete();

        assertThat(fixture.delete()).isEqualTo(new TagResponse.Absent());
        assertThat(registry.asked("HEAD")).isZero();
    }

    @Test
    void missingRepositoryCountsAsAbsent() throws Exception {
        registry.script("DELETE", exchange -> FakeRegistry.answer(exchange, 404, error("NAME_UNKNOWN")));

        assertThat(fixture.delete()).isEqualTo(new TagResponse.Absent());
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"", "<html>404</html>", "404 page not found", "{\"errors\": [{\"code\": \"NOT_FOUND\"}]}"})
    void notFoundWithoutAnOciErrorCodeIsConfirmedByAPing(String body) throws Exception {
        registry.script("DELETE", exchange -> FakeRegistry.answer(exchange, 404, body));
        registry.script("HEAD", 404);

        assertThat(fixture.delete()).isEqualTo(new TagResponse.Absent());
        assertThat(registry.requests()).endsWith("GET /v2/");
    }

    @ParameterizedTest(name = "/v2/ answers {0} {1}")
    @CsvSource({"404, ''", "200, '<html>Welcome</html>'", "503, ''", "302, ''"})
    void notFoundFromANonRegistryIsAFailure(int status, String page) throws Exception {
        registry.script("DELETE", 404);
        registry.script("HEAD", 404);
        registry.script("GET", exchange -> FakeRegistry.answer(exchange, status, page));

        assertThat(fixture.failure()).contains("returned HTTP 404 for charts/web:v1 and " + status + " for /v2/");
    }

    @ParameterizedTest(name = "/v2/ answers {0}")
    @ValueSource(ints = {401, 403})
    void notFoundWithoutAuthorizationIsACredentialsError(int status) throws Exception {
        registry.script("DELETE", 404);
        registry.script("HEAD", 404);
        registry.script("GET", status);

        assertThat(fixture.delete()).isInstanceOfSatisfying(TagResponse.Failed.class, failed -> {
            assertThat(failed.fault()).isEqualTo(Fault.CREDENTIALS);
            assertThat(failed.message())
                    .contains(status + " for /v2/, so it may be hiding the tag: the request had no credentials");
        });
    }

    @Test
    void notFoundForAnExistingTagIsAFailure() throws Exception {
        registry.script("DELETE", 404);

        assertThat(fixture.failure()).contains("returned HTTP 404 when deleting charts/web:v1: the tag still exists");
    }

    @Test
    void failedExistenceCheckIsRetried() throws Exception {
        registry.script("DELETE", 404);
        registry.script("HEAD", 503);

        assertThat(fixture.failure()).contains("returned HTTP 503 when checking charts/web:v1: retrying");
    }

    @Test
    void status200IsVerifiedByAnExistenceCheck() throws Exception {
        registry.script("DELETE", exchange -> FakeRegistry.answer(exchange, 200, "<html>Log in</html>"));

        assertThat(fixture.failure()).contains("returned HTTP 200 when deleting charts/web:v1");

        registry.script("HEAD", 404);
        assertThat(fixture.delete()).isEqualTo(new TagResponse.Deleted());
    }

    @Test
    void fallsBackToDeletingByDigest() throws Exception {
        registry.deleteOnlyByDigest();

        assertThat(fixture.delete()).isEqualTo(new TagResponse.Deleted());
        assertThat(registry.has(RegistryFixture.WEB)).isFalse();
        assertThat(fixture.delete()).isEqualTo(new TagResponse.Absent());
        assertThat(registry.requests()).endsWith("GET /v2/");
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource({
        "403, CREDENTIALS, 'returned HTTP 403 when deleting charts/web:v1: the request had no credentials'",
        "405, REGISTRY, 'returned HTTP 405 when deleting charts/web:v1: it does not allow deleting manifests'",
        "429, REGISTRY, 'returned HTTP 429 when deleting charts/web:v1: retrying'",
        "500, REGISTRY, 'returned HTTP 500 when deleting charts/web:v1: retrying'",
        "307, REGISTRY, 'returned HTTP 307 when deleting charts/web:v1: it redirects to another path'"
    })
    void anyOtherAnswerIsAFailureThatSaysWhatToDo(int status, Fault fault, String message) throws Exception {
        registry.script("DELETE", status);

        assertThat(fixture.delete()).isInstanceOfSatisfying(TagResponse.Failed.class, failed -> {
            assertThat(failed.fault()).isEqualTo(fault);
            assertThat(failed.message()).startsWith(registry.host() + " " + message);
        });
    }

    @Test
    void messageIncludesOnlyTheErrorCodeOfTheResponse() throws Exception {
        registry.script(
                "DELETE",
                exchange -> FakeRegistry.answer(
                        exchange, 503, "{\"errors\": [{\"code\": \"TOOMANYREQUESTS\", \"message\": \"<script>\"}]}"));

        assertThat(fixture.failure())
                .contains("returned HTTP 503 TOOMANYREQUESTS when")
                .doesNotContain("script");
    }

    private static String error(String code) {
        return "{\"errors\": [{\"code\": \"" + code + "\"}]}";
    }
}
