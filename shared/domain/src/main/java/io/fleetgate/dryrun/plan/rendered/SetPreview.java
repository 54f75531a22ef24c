package io.fleetgate.dryrun.plan.rendered;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.apply.DesiredObject;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.preview.SetPlan;
import io.fleetgate.templates.preview.SetPlanner;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.watched.ResourceChanges;
import io.fleetgate.templates.watched.watch.Namespaces;
import java.util.List;
import java.util.Optional;

/** Previews the applier's actions by rendering configs before and after a change set. */
public record SetPreview(
        WatchedConfigs watched,
        ResourceChanges changes,
        Namespaces namespaces,
        SecretReads secrets,
        Deadline deadline) {
    /**
     * Previews the next reconcile of one config. Empty without a cluster, or if the config has no applied and no
     * desired objects.
     *
     * @param stored empty for a new config
     * @param proposed the config as it would be stored, possibly unchanged; terminating if it is deleted
     */
    public Optional<SetPlan> of(Optional<FleetObject<?>> stored, FleetObject<?> proposed) {
        try {
            return watched.cluster().flatMap(cluster -> plan(cluster, stored, proposed));
        } catch (UndecidableException e) {
            if (e.isForTime()) {
                throw e;
            }
            return Optional.of(SetPlan.unknown(proposed.key(), String.valueOf(e.getMessage())));
        }
    }

    private Optional<SetPlan> plan(LiveCluster cluster, Optional<FleetObject<?>> stored, FleetObject<?> proposed) {
        Owner owner = new Owner(proposed, watched.policy());
        Optional<List<DesiredObject>> after =
                proposed.isTerminating() ? Optional.of(List.of()) : desired(owner, proposed, changes);
        return after.filter(desired -> owner.hasFinalizer() || !desired.isEmpty())
                .map(desired -> {
                    List<DesiredObject> before = stored.filter(_ -> !desired.isEmpty())
                            .flatMap(config -> desired(owner, config, ResourceChanges.of()))
                            .orElse(List.of());
                    return cluster.plan(
                            owner, deadline, view -> new SetPlanner(owner, stored, before, view).plan(desired));
                });
    }

    private Optional<List<DesiredObject>> desired(Owner owner, FleetObject<?> config, ResourceChanges overlay) {
        return new ConfigRenderings(watched, config.key(), overlay, namespaces, secrets.forAnswer(), deadline)
                .desired(owner, config);
    }
}
