package io.fleetgate.operator.rollout.tag;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.operator.apiserver.Fault;
import io.fleetgate.operator.oci.FakeRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The credentials used for a tag deletion. */
class TagLoginIT {
    @AutoClose
    private final TerminatingArtifact fixture = new TerminatingArtifact();

    TagLoginIT() throws Exception {}

    @Test
    void usesTheSecretInTheRegistrysNamespace() throws Exception {
        fixture.registry().letIn(FakeRegistry.Guard.TOKEN);
        fixture.secret(TerminatingArtifact.BASIC_AUTH);

        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.hasTag()).isFalse();
        assertThat(fixture.written())
                .containsExactly(fixture.withRegistrySecret().whenDone());
    }

    @Test
    void acceptsADockerConfigSecret() throws Exception {
        fixture.registry().letIn(FakeRegistry.Guard.BASIC);
        String config = "{\"auths\": {\"" + fixture.registry().host() + "\": {\"username\": \"" + FakeRegistry.USER
                + "\", \"password\": \"" + FakeRegistry.PASSWORD + "\"}}}";
        fixture.secret("{.dockerconfigjson: " + TerminatingArtifact.base64(config) + "}");

        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.hasTag()).isFalse();
    }

    @Test
    void malformedSecretFallsBackToAnonymous() throws Exception {
        fixture.secret("{.dockerconfigjson: '%%%'}");

        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.hasTag()).isFalse();
    }

    @Test
    void withoutItsSecretARegistryIsNotAsked() throws Exception {
        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.conditions()).contains("AuthFailed", "Secret shared/push does not exist");
        assertThat(fixture.registry().requests()).isEmpty();
    }

    @Test
    void secretNameWithPathTraversalIsRejected() throws Exception {
        fixture.server()
                .fleet()
                .patch(
                        SolarKinds.REGISTRY,
                        "shared",
                        "main",
                        "spec: {solarSecretRef: {name: '../../other/secrets/root'}}");

        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.conditions()).contains("AuthFailed", "is not a valid Secret name");
        assertThat(fixture.server().calls().all())
                .noneMatch(call -> call.request().path().contains("secrets"));
    }

    @Test
    void anOperatorThatMayNotReadTheSecretSaysWhichRoleItLacks() throws Exception {
        fixture.server().faults().onEvery(call -> call.request().path().contains("/secrets/"), Fault.FORBIDDEN);

        fixture.perform(fixture.withRegistrySecret());

        assertThat(fixture.conditions())
                .contains(
                        "AuthFailed",
                        "is not allowed to read Secret shared/push",
                        "fleetgate-operator-registry-credentials");
        assertThat(fixture.registry().requests()).isEmpty();
    }

    @Test
    void anonymouslyNoSecretIsRead() throws Exception {
        fixture.perform(fixture.anonymous());

        assertThat(fixture.hasTag()).isFalse();
        assertThat(fixture.server().calls().all())
                .noneMatch(call -> call.request().path().contains("secrets"));
    }
}
