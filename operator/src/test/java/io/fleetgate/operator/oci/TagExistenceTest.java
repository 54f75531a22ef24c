package io.fleetgate.operator.oci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tag existence check for each possible registry response. */
class TagExistenceTest {
    @AutoClose
    private final RegistryFixture fixture;

    private final FakeRegistry registry;

    TagExistenceTest() throws IOException {
        fixture = new RegistryFixture();
        registry = fixture.registry;
    }

    @Test
    void aTagIsThereUntilItIsDeleted() throws Exception {
        assertThat(fixture.head()).isEqualTo(new TagResponse.Present());

        registry.remove(RegistryFixture.WEB);

        assertThat(fixture.head()).isEqualTo(new TagResponse.Absent());
        assertThat(registry.asked("DELETE")).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {301, 400, 401, 403, 405})
    void rejectedCheckAssumesTheTagExists(int status) throws Exception {
        registry.script("HEAD", status);

        assertThat(fixture.head()).isEqualTo(new TagResponse.Present());
    }

    @Test
    void rejectedTokenAssumesTheTagExists() throws Exception {
        registry.letIn(FakeRegistry.Guard.TOKEN);

        assertThat(fixture.head()).isEqualTo(new TagResponse.Present());
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {429, 500, 503})
    void transientErrorIsAFailure(int status) throws Exception {
        registry.script("HEAD", status);

        assertThat(fixture.head())
                .isInstanceOfSatisfying(
                        TagResponse.Failed.class,
                        failed -> assertThat(failed.message())
                                .startsWith(registry.host() + " returned HTTP " + status
                                        + " when checking charts/web:v1: retrying"));
    }

    @Test
    void notFoundWithoutAuthorizationAssumesTheTagExists() throws Exception {
        registry.script("HEAD", 404);
        registry.script("GET", 401);

        assertThat(fixture.head()).isEqualTo(new TagResponse.Present());
    }

    @Test
    void notFoundFromANonRegistryIsAFailure() throws Exception {
        registry.script("HEAD", 404);
        registry.script("GET", 404);

        assertThat(fixture.head()).isInstanceOf(TagResponse.Failed.class);
    }
}
