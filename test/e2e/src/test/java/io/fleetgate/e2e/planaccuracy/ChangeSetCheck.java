package io.fleetgate.e2e.planaccuracy;

import io.fleetgate.core.object.Kind;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.tenancy.TenancyKinds;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Plans a change set, applies it with kubectl, and checks the verdict and the fleet's objects.
 *
 * <p>The verdict must be {@code denied} exactly when kubectl fails. The order of documents matters to kubectl and not to a plan, so:
 *
 * <ul>
 *   <li>If the plan allows a set, kubectl must accept all of it. A refused change is repeated after the others, as running {@code kubectl
 *       apply} again would do.
 *   <li>If the plan denies a set, kubectl must refuse a change when those with errors go first. Namespaces go before them, so that a
 *       refusal is never caused by their position.
 * </ul>
 */
record ChangeSetCheck(TestCluster cluster, Barrier barrier) {
    /**
     * The result of a check.
     *
     * @param after the reconciled fleet, before a renderer has run
     * @param isApplied whether the plan allowed the set and kubectl applied all of it
     */
    record Outcome(
            Preview preview, StoredFleet after, List<String> mismatches, boolean isApplied, boolean wasRepeated) {
        @Override
        public String toString() {
            return preview + "\n" + String.join("\n", mismatches);
        }
    }

    /** {@code before} is the stored fleet, which must be reconciled. */
    Outcome run(ChangeSet set, StoredFleet before) throws IOException, InterruptedException {
        Preview preview = Preview.of(set, cluster.webhook());
        KubectlApply kubectl = new KubectlApply(cluster.controlPlane(), barrier);
        Instant applied = Instant.now();
        List<String> errors = apply(set, preview, kubectl);
        boolean wroteFleet = kubectl.applied().stream().anyMatch(ChangeSetCheck::isFleet);
        StoredFleet after = wroteFleet ? cluster.awaitReconciled() : before;

        List<String> mismatches = new ArrayList<>();
        if (preview.isDenied()) {
            if (errors.isEmpty()) {
                mismatches.add("verdict: the plan denies the set, but kubectl applies all of it");
            }
        } else if (errors.isEmpty()) {
            ObjectOracle.mismatches(preview, before, after, applied)
                    .forEach(diff -> mismatches.add("objects:\n" + diff));
        } else {
            errors.forEach(error -> mismatches.add("verdict: the plan allows the set, but kubectl says: " + error));
        }
        return new Outcome(preview, after, mismatches, !preview.isDenied() && errors.isEmpty(), kubectl.wasRepeated());
    }

    private List<String> apply(ChangeSet set, Preview preview, KubectlApply kubectl)
            throws IOException, InterruptedException {
        List<Change> changes = new ArrayList<>(set.changes());
        if (preview.isDenied()) {
            changes.sort(
                    Comparator.comparing((Change change) -> !change.id().kind().equals(TenancyKinds.NAMESPACE))
                            .thenComparing(change -> !preview.hasError(change.id())));
            return kubectl.untilRefused(changes);
        }
        List<Change> fleet = changes.stream().filter(ChangeSetCheck::isFleet).toList();
        changes.removeAll(fleet);
        List<String> errors = new ArrayList<>(kubectl.repeatingRefused(changes));
        if (fleet.size() > 1) {
            errors.addAll(applyWhilePaused(fleet, kubectl));
        } else {
            errors.addAll(kubectl.repeatingRefused(fleet));
            awaitOperatorCache(fleet);
        }
        return errors;
    }

    /** A plan shows how the operator reconciles the final state, so the operator must not act on the states in between. */
    private List<String> applyWhilePaused(List<Change> changes, KubectlApply kubectl)
            throws IOException, InterruptedException {
        cluster.pauseOperator();
        try {
            List<String> errors = kubectl.repeatingRefused(changes);
            awaitOperatorCache(changes);
            return errors;
        } finally {
            cluster.resumeOperator();
        }
    }

    private void awaitOperatorCache(List<Change> changes) throws IOException, InterruptedException {
        for (Kind<?> kind : changes.stream()
                .<Kind<?>>map(change -> change.id().kind())
                .distinct()
                .toList()) {
            cluster.awaitOperatorCache(kind);
        }
    }

    private static boolean isFleet(Change change) {
        return Kinds.isFleet(change.id().kind());
    }
}
