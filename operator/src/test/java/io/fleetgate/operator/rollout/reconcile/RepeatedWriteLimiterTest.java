package io.fleetgate.operator.rollout.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.Step;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.time.HandMovedNanos;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulates an object that is edited every 100 ms, so that each write has different content. */
class RepeatedWriteLimiterTest {
    private static final Duration BETWEEN_EDITS = Duration.ofMillis(100);
    private static final int EDITS_OF_A_MINUTE = 600;
    private static final Outcome WRITTEN = new Outcome.Written(JsonNodeFactory.instance.objectNode());
    private static final Outcome REFUSED = new Outcome.Refused(422, "Invalid", "no");

    private final HandMovedNanos time = new HandMovedNanos();
    private final RepeatedWriteLimiter limiter = new RepeatedWriteLimiter(time);

    static Stream<Outcome> failures() {
        return Stream.of(
                REFUSED,
                new Outcome.Refused(403, "Forbidden", "no"),
                new Outcome.NamespaceTerminating(),
                new Outcome.KindNotServed(),
                new Outcome.Conflict(Outcome.Conflict.Why.EXISTS),
                new Outcome.Unknown("HTTP 500"),
                new Outcome.Contended(List.of(new Outcome.Contender("helm", List.of(".status"))), WRITTEN));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void failingWriteGetsTenAttemptsThenOneEveryTenSeconds(Outcome failure) {
        assertThat(writesOfAMinute("base", failure)).isEqualTo(10 + 5);
    }

    static Stream<Outcome> transientFailures() {
        return Stream.of(
                new Outcome.Conflict(Outcome.Conflict.Why.STALE), new Outcome.Throttled(Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @MethodSource("transientFailures")
    void conflictsAndThrottlingAreNotLimited(Outcome failure) {
        assertThat(writesOfAMinute("base", failure)).isEqualTo(EDITS_OF_A_MINUTE);
    }

    @Test
    void successfulWritesAreNotLimited() {
        assertThat(writesOfAMinute("base", WRITTEN)).isEqualTo(EDITS_OF_A_MINUTE);
    }

    @Test
    void limitedWriteReturnsTheRemainingDelay() {
        writesOfAMinute("base", REFUSED);

        assertThat(limiter.tryWrite(status("base", 0))).isZero();
        limiter.performed(status("base", 0), REFUSED);
        time.pass(Duration.ofSeconds(4));

        assertThat(limiter.tryWrite(status("base", 1))).isEqualTo(Duration.ofSeconds(6));
    }

    @Test
    void limitIsPerObject() {
        writesOfAMinute("base", REFUSED);

        assertThat(limiter.tryWrite(status("other", 0))).isZero();
    }

    @Test
    void successesDoNotResetTheFailureLimit() {
        int failures = 0;
        for (int edit = 0; edit < EDITS_OF_A_MINUTE; edit++) {
            Outcome outcome = edit % 2 == 0 ? REFUSED : WRITTEN;
            failures += write("base", edit, outcome) && outcome.equals(REFUSED) ? 1 : 0;
        }

        assertThat(failures).isLessThanOrEqualTo(10 + 5);
    }

    @Test
    void aWriteThatWasNotSentCountsForNothing() {
        writesOfAMinute("base", new Outcome.NotLeading());

        assertThat(limiter.tryWrite(status("base", -1))).isZero();
    }

    @Test
    void theSameWriteIsHeldBackEvenIfItSucceeds() {
        int writes = 0;
        while (write("base", 0, WRITTEN)) {
            writes++;
        }

        assertThat(writes).isEqualTo(10);
    }

    @Test
    void foreignFinalizersDoNotMakeAWriteDistinct() {
        for (int edit = 0; edit < 10; edit++) {
            assertThat(limiter.tryWrite(finalizer("example.test/hold-" + edit))).isZero();
        }

        assertThat(limiter.tryWrite(finalizer("example.test/hold-more"))).isPositive();
    }

    @Test
    void theSameFinalizerMayComeAndGo() {
        FleetObject<?> without = Fleet.object(Yaml.object("Profile", "fleet/base", "", ""));
        FleetObject<?> with = Fleet.object(Yaml.object("Profile", "fleet/base", "finalizers: [ours]", ""));
        for (int time = 0; time < 10; time++) {
            assertThat(limiter.tryWrite(new Step.SetFinalizers(without, List.of("ours"))))
                    .isZero();
            assertThat(limiter.tryWrite(new Step.SetFinalizers(with, List.of())))
                    .isZero();
        }
    }

    @Test
    void aCountThatGoesUpAndDownWithTheTargetsIsWrittenEachTime() {
        for (int time = 0; time < 20; time++) {
            assertThat(write("base", 99 + time % 2, WRITTEN)).isTrue();
        }
    }

    @Test
    void aBindingMayComeAndGoWithTheLabelsOfItsTarget() {
        for (int time = 0; time < 20; time++) {
            perform(creation());
            perform(new Step.Delete(binding("uid-" + time)));
        }
    }

    @Test
    void recreatingADeletedBindingIsLimited() {
        for (int time = 0; time < 10; time++) {
            perform(creation());
        }

        assertThat(limiter.tryWrite(creation())).isPositive();
    }

    @Test
    void recreatingARedirectedBindingIsLimited() {
        for (int time = 0; time < 10; time++) {
            perform(creation());
            perform(new Step.Delete(binding("uid-" + time, "targetRef: {name: elsewhere}")));
        }

        assertThat(limiter.tryWrite(creation())).isPositive();
    }

    @Test
    void repeatedDeleteIsLimited() {
        var deletion = new Step.Delete(binding("uid"));
        for (int time = 0; time < 10; time++) {
            perform(deletion);
        }

        assertThat(limiter.tryWrite(deletion)).isPositive();
    }

    private void perform(Step.Write step) {
        assertThat(limiter.tryWrite(step)).isZero();
        limiter.performed(step, WRITTEN);
    }

    private int writesOfAMinute(String profile, Outcome outcome) {
        int writes = 0;
        for (int edit = 0; edit < EDITS_OF_A_MINUTE; edit++) {
            writes += write(profile, edit, outcome) ? 1 : 0;
        }
        return writes;
    }

    /** Attempts one write and advances the clock to the next edit. */
    private boolean write(String profile, int edit, Outcome outcome) {
        Step.Write step = status(profile, edit);
        boolean isWritten = limiter.tryWrite(step).isZero();
        if (isWritten) {
            limiter.performed(step, outcome);
        }
        time.pass(BETWEEN_EDITS);
        return isWritten;
    }

    private static Step.Write status(String profile, int edit) {
        return new Step.SetStatus(
                Fleet.object(Yaml.object("Profile", "fleet/" + profile, "", "")),
                JsonNodeFactory.instance.objectNode().put("observedGeneration", edit),
                Set.of());
    }

    /** Adds the operator's finalizer next to a foreign one. */
    private static Step.Write finalizer(String foreign) {
        return new Step.SetFinalizers(
                Fleet.object(Yaml.object("Profile", "fleet/base", "finalizers: [" + foreign + "]", "")),
                List.of(foreign, "ours"));
    }

    private static Step.Write creation() {
        return new Step.Create(ObjectId.of(binding("")), binding("").document());
    }

    private static FleetObject<?> binding(String uid) {
        return binding(uid, "targetRef: {name: berlin}");
    }

    private static FleetObject<?> binding(String uid, String spec) {
        return Fleet.object(Yaml.object("ReleaseBinding", "fleet/base-berlin", "uid: '%s'".formatted(uid), spec));
    }
}
