package io.fleetgate.operator.rollout.tag;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.operator.apiserver.Fault;
import io.fleetgate.operator.runtime.gateway.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks before a tag deletion, and the handling of the registry's response. */
class TagDeletionIT {
    @AutoClose
    private final TerminatingArtifact fixture = new TerminatingArtifact();

    TagDeletionIT() throws Exception {}

    @Test
    void deletionIsRetriedAfterReelection() throws Exception {
        fixture.fence(Duration.ZERO);
        assertThat(fixture.perform(fixture.anonymous())).isEqualTo(new Outcome.NotLeading());

        fixture.fence(Duration.ofMinutes(1));

        assertThat(fixture.perform(fixture.anonymous())).isEqualTo(new Outcome.Deleted());
        assertThat(fixture.hasTag()).isFalse();
    }

    @Test
    void failedDeletionBacksOff() throws Exception {
        fixture.registry().script("DELETE", 500);

        Outcome first = fixture.perform(fixture.anonymous());
        Outcome second = fixture.perform(fixture.anonymous());

        assertThat(first).isInstanceOf(Outcome.Postponed.class);
        assertThat(second).isInstanceOf(Outcome.Postponed.class);
        assertThat(fixture.registry().asked("DELETE")).isEqualTo(1);
        assertThat(fixture.conditions())
                .contains("DeleteFailed", fixture.registry().host() + " returned HTTP 500");
    }

    @Test
    void completedAttemptIgnoresAnotherRegistrysBackoff() throws Exception {
        TagBackoff shared = new TagBackoff(System::nanoTime, 1, 1);
        try (TerminatingArtifact answered = new TerminatingArtifact(shared)) {
            assertThat(answered.begin(answered.anonymous())).isInstanceOf(Outcome.Postponed.class);
            shared.failed(TestAttempts.attempt("fleet", "other", "dead"), Duration.ofMinutes(1));

            assertThat(answered.perform(answered.anonymous())).isEqualTo(new Outcome.Deleted());
        }
    }

    @Test
    @DisplayName("a RenderBinding that is not yet cached keeps the tag")
    void aClaimThatOnlyTheApiServerKnowsOfKeepsTheTag() throws Exception {
        fixture.server().fleet().load("""
                apiVersion: solar.opendefense.cloud/v1alpha1
                kind: RenderBinding
                metadata: {namespace: fleet, name: by-hand}
                spec: {renderArtifactRef: {name: web}, ownerKind: Person, ownerName: p, ownerNamespace: fleet}
                """);

        assertThat(fixture.perform(fixture.anonymous()))
                .isInstanceOfSatisfying(
                        Outcome.Postponed.class,
                        postponed -> assertThat(postponed.why()).contains("RenderBinding fleet/by-hand"));
        assertThat(fixture.registry().requests()).isEmpty();
        assertThat(fixture.written()).isEmpty();
    }

    @Test
    void unreadableBindingsPostponeTheDeletionWithoutAStatusWrite() throws Exception {
        fixture.server()
                .faults()
                .onEvery(call -> call.request().path().endsWith("/renderbindings"), Fault.INTERNAL_ERROR);

        assertThat(fixture.perform(fixture.anonymous()))
                .isInstanceOfSatisfying(
                        Outcome.Postponed.class,
                        postponed -> assertThat(postponed.why())
                                .isEqualTo("the RenderBindings of namespace fleet cannot be read"));
        assertThat(fixture.registry().requests()).isEmpty();
        assertThat(fixture.written()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"/renderbindings", "/secrets/push"})
    void apiServerRetryAfterIsHonouredWithoutAStatusWrite(String path) throws Exception {
        fixture.secret(TerminatingArtifact.BASIC_AUTH);
        fixture.server().faults().retryAfter(7);
        fixture.server().faults().onEvery(call -> call.request().path().endsWith(path), Fault.TOO_MANY_REQUESTS);

        Outcome outcome = fixture.perform(fixture.withRegistrySecret());
        long asked = fixture.server().calls().all().size();
        Outcome next = fixture.perform(fixture.withRegistrySecret());

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Postponed.class,
                        postponed -> assertThat(postponed.retryAfter()).isEqualTo(Duration.ofSeconds(7)));
        assertThat(next).isInstanceOf(Outcome.Postponed.class);
        assertThat(fixture.server().calls().all()).hasSize((int) asked);
        assertThat(fixture.registry().requests()).isEmpty();
        assertThat(fixture.written()).isEmpty();
    }
}
