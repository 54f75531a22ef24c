package io.fleetgate.templates.apply.status;

import io.fleetgate.api.haptic.status.HAProxyTemplateConfigStatus;
import io.fleetgate.api.haptic.status.InventorySummary;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.templates.apply.ApplyMetadata;
import java.util.List;

/** The warning for deleting a config. Built from its status, so admission neither renders nor reads other objects. */
public final class DeletionWarning {
    private static final int NAMED = 10;

    private DeletionWarning() {}

    /** Empty if the config has no members or is already terminating. */
    public static List<Problem> of(FleetObject<?> config) {
        InventorySummary inventory =
                HAProxyTemplateConfigStatus.of(config.status()).inventory();
        if (inventory.count() == 0 || config.isTerminating()) {
            return List.of();
        }
        List<String> named = inventory.first().stream().limit(NAMED).toList();
        long more = inventory.count() - named.size();
        return List.of(Problem.warning(
                "",
                Reason.PRUNES,
                "deleting this config prunes " + inventory.count()
                        + (inventory.count() == 1 ? " object: " : " objects: ") + String.join(", ", named)
                        + (more > 0 ? " and " + more + " more" : ""),
                "to keep an object, annotate it with " + ApplyMetadata.PRUNE + "=orphan"));
    }
}
