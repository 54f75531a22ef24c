package io.fleetgate.operator.rollout.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.operator.runtime.events.EventFixtures;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GeneratedObjectEventsTest {
    @Test
    void aTaskEventIsOnItsTargetWithTheTargetsUid() {
        assertThat(created(SolarKinds.RENDER_TASK, "berlin-task"))
                .hasValue("Target berlin uid-of-berlin NORMAL Created/Create: created RenderTask berlin-task");
        assertThat(deleted(SolarKinds.RENDER_TASK, "berlin-task"))
                .hasValue("Target berlin uid-of-berlin NORMAL Deleted/Delete: deleted RenderTask berlin-task");
    }

    @Test
    void aMissingTargetIsReferencedByName() {
        assertThat(deleted(SolarKinds.RENDER_TASK, "lost-task"))
                .hasValue("Target nowhere  NORMAL Deleted/Delete: deleted RenderTask lost-task");
    }

    @Test
    void aMalformedTargetStillGetsTheEvent() {
        Snapshot odd = EventFixtures.SNAPSHOT.withUnreadable(
                Fleet.unreadable(Yaml.object("Target", "fleet/berlin", "uid: uid-of-berlin", "")));

        assertThat(GeneratedObjectEvents.deleted(EventFixtures.stored(SolarKinds.RENDER_TASK, "berlin-task"), odd)
                        .map(EventFixtures::line))
                .hasValue("Target berlin uid-of-berlin NORMAL Deleted/Delete: deleted RenderTask berlin-task");
    }

    @Test
    void aBindingEventIsOnItsProfile() {
        assertThat(created(SolarKinds.RELEASE_BINDING, "base-oslo"))
                .hasValue("Profile base uid-of-base NORMAL Created/Create: created the ReleaseBinding for Target"
                        + " fleet/oslo");
        assertThat(deleted(SolarKinds.RELEASE_BINDING, "base-oslo"))
                .hasValue("Profile base uid-of-base NORMAL Deleted/Delete: deleted the ReleaseBinding for Target"
                        + " fleet/oslo");
    }

    @Test
    void objectsWithoutAProfileOrTargetHaveNoEvent() {
        assertThat(deleted(SolarKinds.RENDER_TASK, "own-task")).isEmpty();
        assertThat(deleted(SolarKinds.RELEASE_BINDING, "by-hand")).isEmpty();
    }

    @Test
    void renderBindingsAndArtifactsHaveNoEvent() {
        assertThat(created(SolarKinds.RENDER_BINDING, "berlin-chart")).isEmpty();
        assertThat(deleted(SolarKinds.RENDER_ARTIFACT, "chart")).isEmpty();
    }

    private static Optional<String> created(Kind<?> kind, String name) {
        return GeneratedObjectEvents.created(EventFixtures.stored(kind, name), EventFixtures.SNAPSHOT)
                .map(EventFixtures::line);
    }

    private static Optional<String> deleted(Kind<?> kind, String name) {
        return GeneratedObjectEvents.deleted(EventFixtures.stored(kind, name), EventFixtures.SNAPSHOT)
                .map(EventFixtures::line);
    }
}
