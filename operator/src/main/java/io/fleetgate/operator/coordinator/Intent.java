package io.fleetgate.operator.coordinator;

import io.fleetgate.object.FleetObject;
import io.fleetgate.templating.ConfigRevision;
import java.util.Map;

/** All of a stored config that a pass depends on; its status is not. */
record Intent(String uid, ConfigRevision revision, Map<String, String> annotations) {
    static Intent of(FleetObject<?> config) {
        return new Intent(
                config.metadata().uid(),
                ConfigRevision.of(config),
                config.metadata().annotations());
    }
}
