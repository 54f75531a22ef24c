package io.fleetgate.webhook.validate;

import io.fleetgate.admission.Verdict;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;

/** Validates a change against the fleet, with the rules that are in effect. */
@FunctionalInterface
public interface ChangeValidator {

    /**
     * Validates one change.
     *
     * @param stored the cached fleet; the old object in the change is newer
     * @param deadline for computing the impact on targets
     * @throws io.fleetgate.core.store.UndecidableException if needed data is unavailable or the deadline passes
     */
    Verdict validate(Snapshot stored, Change change, Deadline deadline);
}
