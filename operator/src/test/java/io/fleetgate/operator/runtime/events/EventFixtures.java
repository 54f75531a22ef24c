package io.fleetgate.operator.runtime.events;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;

/** A fleet in namespace {@code fleet} in which Target {@code oslo} is terminating, and a formatter for its Events. */
public final class EventFixtures {
    private static final String OWNER = "ownerKind: Target, ownerNamespace: fleet, ownerName: ";
    private static final String TERMINATING =
            ", finalizers: [solar.opendefense.cloud/target-finalizer], deletionTimestamp: '2026-11-30T12:00:00Z'";
    public static final Snapshot SNAPSHOT = Fleet.of(Yaml.object("Target", "fleet/berlin", "uid: uid-of-berlin", "")
            + Yaml.object("Target", "fleet/oslo", "uid: uid-of-oslo" + TERMINATING, "")
            + Yaml.object("Profile", "fleet/base", "uid: uid-of-base", "")
            + Yaml.object("RenderTask", "fleet/berlin-task", "uid: uid-of-task", OWNER + "berlin")
            + Yaml.object("RenderTask", "fleet/oslo-task", "", OWNER + "oslo")
            + Yaml.object("RenderTask", "fleet/lost-task", "", OWNER + "nowhere")
            + Yaml.object("RenderTask", "fleet/own-task", "", "ownerKind: User, ownerName: me")
            + Yaml.object("RenderBinding", "fleet/berlin-chart", "", OWNER + "berlin")
            + Yaml.object("RenderBinding", "fleet/oslo-chart", "", OWNER + "oslo")
            + Yaml.object("RenderArtifact", "fleet/chart", "", "")
            + Yaml.ownedBinding("fleet/base-oslo", "base", "{name: oslo}", "a").replace("uid: ''", "uid: uid-of-base")
            + Yaml.binding("fleet/by-hand", "{name: oslo}", "a"));

    private EventFixtures() {}

    public static FleetObject<?> stored(Kind<?> kind, String name) {
        return SNAPSHOT.find(kind, Fleet.key("fleet/" + name)).orElseThrow();
    }

    /** Formats all fields of an Event on one line. */
    public static String line(PendingEvent event) {
        EventSubject regarding = event.regarding();
        return regarding.kind().name() + " " + regarding.key().name() + " " + regarding.uid() + " "
                + event.type() + " " + event.reason() + "/" + event.action() + ": " + event.note()
                + event.subject();
    }
}
