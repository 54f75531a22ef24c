package io.fleetgate.rollout.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrioritiesTest {
    private static final String PROFILE = Yaml.profile("fleet/base", "kyverno", "{matchLabels: {env: prod}}");

    private final Snapshot fleet = Fleet.of(Yaml.release("fleet/kyverno", "uniqueName: kyverno")
            + IntStream.rangeClosed(0, Priorities.FEW_TARGETS)
                    .mapToObj(index -> Yaml.target("fleet/t" + index, "env: prod"))
                    .collect(Collectors.joining()));

    @Test
    void theTargetsOfARolloutComeAfterTheFinalizersThatTheyWaitFor() {
        Map<String, Priority> items = of(fleet, new Change.Create(Fleet.object(PROFILE)));

        assertThat(items)
                .containsEntry("Profile fleet/base", Priority.URGENT)
                .containsEntry("Release fleet/kyverno", Priority.STARTED)
                .containsEntry("Target fleet/t0", Priority.NORMAL);
    }

    @Test
    void aRelabelledTargetIsUrgent() {
        Change relabel = new Change.Update(target(), Fleet.object(Yaml.target("fleet/t0", "env: test")));

        assertThat(of(fleet.with(Fleet.object(PROFILE)), relabel))
                .containsEntry("Target fleet/t0", Priority.URGENT)
                .doesNotContainKey("Target fleet/t1");
    }

    @Test
    void aFinalizerContinuesStartedWork() {
        Change finalizer = new Change.Update(target(), target().withFinalizers(List.of("example.com/hold")));

        assertThat(of(fleet, finalizer)).containsEntry("Target fleet/t0", Priority.STARTED);
    }

    private FleetObject<?> target() {
        return fleet.find(SolarKinds.TARGET, Fleet.key("fleet/t0")).orElseThrow();
    }

    private static Map<String, Priority> of(Snapshot before, Change change) {
        ChangeSet changes = ChangeSet.of(change);
        return Priorities.of(before, changes, before.with(changes)).entrySet().stream()
                .collect(Collectors.toMap(item -> item.getKey().toString(), Map.Entry::getValue));
    }
}
