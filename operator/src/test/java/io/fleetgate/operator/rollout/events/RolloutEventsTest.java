package io.fleetgate.operator.rollout.events;

import static io.fleetgate.operator.runtime.events.EventFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.Step;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.operator.runtime.events.EventFixtures;
import io.fleetgate.operator.runtime.gateway.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RolloutEventsTest {
    private static final String OSLO_IS_DELETED =
            "Target oslo uid-of-oslo WARNING Deleting/Delete: deleting the Target and its rendered objects";
    private static final Outcome WRITTEN = new Outcome.Written(JsonNodeFactory.instance.objectNode());

    static Stream<Step> writesBecauseOsloIsDeleted() {
        return Stream.of(
                delete(SolarKinds.RENDER_TASK, "oslo-task"),
                delete(SolarKinds.RENDER_BINDING, "oslo-chart"),
                new Step.SetFinalizers(stored(SolarKinds.RENDER_TASK, "oslo-task"), List.of()),
                new Step.SetFinalizers(stored(SolarKinds.TARGET, "oslo"), List.of()),
                status("oslo"));
    }

    @ParameterizedTest
    @MethodSource("writesBecauseOsloIsDeleted")
    void aTargetDeletionIsRecordedWithTheFirstWriteItCauses(Step step) {
        assertThat(events(step, WRITTEN)).first().isEqualTo(OSLO_IS_DELETED);
        assertThat(events(step, new Outcome.Deleted())).first().isEqualTo(OSLO_IS_DELETED);
        assertThat(events(step, new Outcome.Unknown("reset"))).isEmpty();
    }

    @Test
    void createsDeletesAndTransitionsHaveEvents() {
        assertThat(events(create(SolarKinds.RENDER_TASK, "berlin-task"), WRITTEN))
                .containsExactly("Target berlin uid-of-berlin NORMAL Created/Create: created RenderTask berlin-task");
        assertThat(events(delete(SolarKinds.RELEASE_BINDING, "base-oslo"), WRITTEN))
                .containsExactly("Profile base uid-of-base NORMAL Deleted/Delete: deleted the ReleaseBinding for Target"
                        + " fleet/oslo");
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.putArray("conditions")
                .addObject()
                .put("type", "A")
                .put("status", "True")
                .put("reason", "Fine");
        assertThat(events(new Step.SetStatus(stored(SolarKinds.TARGET, "berlin"), status, Set.of()), WRITTEN))
                .containsExactly("Target berlin uid-of-berlin NORMAL Fine/A: A is True");
    }

    @Test
    void aBindingWriteHasNoEventOnItsTarget() {
        assertThat(events(delete(SolarKinds.RELEASE_BINDING, "by-hand"), WRITTEN))
                .isEmpty();
    }

    @Test
    void finalizerChangesOnALiveTargetHaveNoEvent() {
        assertThat(events(new Step.SetFinalizers(stored(SolarKinds.TARGET, "berlin"), List.of("a")), WRITTEN))
                .isEmpty();
    }

    @Test
    void aRejectedWriteIsRecordedOnTheObject() {
        assertThat(events(status("berlin"), new Outcome.Refused(422, "Invalid", "spec.userdata: too long")))
                .containsExactly(
                        "Target berlin uid-of-berlin WARNING Refused/SetStatus: the API server rejected a write with"
                                + " 422 Invalid: spec.userdata: too long");
    }

    @Test
    void aRejectedCreateIsRecordedOnTheOwner() {
        Outcome refused = new Outcome.Refused(403, "Forbidden", "no");

        assertThat(events(create(SolarKinds.RELEASE_BINDING, "base-oslo"), refused))
                .singleElement()
                .asString()
                .startsWith("Profile base uid-of-base WARNING Refused/Create");
        assertThat(events(create(SolarKinds.RENDER_BINDING, "oslo-chart"), refused))
                .singleElement()
                .asString()
                .startsWith("Target oslo uid-of-oslo WARNING Refused/Create");
        assertThat(events(create(SolarKinds.RENDER_ARTIFACT, "chart"), refused))
                .singleElement()
                .asString()
                .startsWith("RenderArtifact chart  WARNING Refused/Create");
    }

    @Test
    void conflictingManagersAreRecordedBeforeTheOutcome() {
        Outcome contended = new Outcome.Contended(
                List.of(
                        new Outcome.Contender("helm", List.of(".status.a", ".status.b")),
                        new Outcome.Contender("argo", List.of(".status.c"))),
                new Outcome.Refused(403, "Forbidden", "no"));

        assertThat(events(status("berlin"), contended))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .isEqualTo(
                                        "Target berlin uid-of-berlin WARNING Contended/SetStatus: fields managed by the"
                                                + " operator were changed by helm (.status.a, .status.b), argo"
                                                + " (.status.c) and have been restored"),
                        second -> assertThat(second).contains("Refused/SetStatus"));
    }

    static Stream<Outcome> transientOutcomes() {
        return Stream.of(
                new Outcome.Gone(),
                new Outcome.Replaced(JsonNodeFactory.instance.objectNode()),
                new Outcome.Conflict(Outcome.Conflict.Why.STALE),
                new Outcome.Throttled(Duration.ofSeconds(1)),
                new Outcome.NamespaceTerminating(),
                new Outcome.KindNotServed(),
                new Outcome.Unknown("reset"),
                new Outcome.NotLeading());
    }

    @ParameterizedTest
    @MethodSource("transientOutcomes")
    void transientOutcomesHaveNoEvent(Outcome outcome) {
        assertThat(events(create(SolarKinds.RENDER_TASK, "berlin-task"), outcome))
                .isEmpty();
    }

    private static List<String> events(Step step, Outcome outcome) {
        return RolloutEvents.of(step, outcome, EventFixtures.SNAPSHOT)
                .map(EventFixtures::line)
                .toList();
    }

    private static Step create(Kind<?> kind, String name) {
        return new Step.Create(
                new ObjectId(kind, Fleet.key("fleet/" + name)),
                stored(kind, name).document());
    }

    private static Step delete(Kind<?> kind, String name) {
        return new Step.Delete(stored(kind, name));
    }

    private static Step status(String target) {
        return new Step.SetStatus(stored(SolarKinds.TARGET, target), JsonNodeFactory.instance.objectNode(), Set.of());
    }
}
