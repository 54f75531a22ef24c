package io.fleetgate.dryrun.plan;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.Rollout;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.chart.DeliveryChange;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.RejectionReason;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One target before and after a change, both fully reconciled.
 *
 * @param releases the changes of its releases, by unique name
 * @param delivery the changes to its charts that no Release causes
 * @param pause present if the target is paused after the change, so that nothing changes on it now
 */
public record TargetPlan(
        TargetResolution before,
        TargetResolution after,
        List<ReleaseChange> releases,
        List<DeliveryChange> delivery,
        Optional<Pause> pause) {

    /**
     * The part of the change that waits for a paused target.
     *
     * @param running what the target has run since it was paused
     */
    public record Pause(TargetResolution running, List<ReleaseChange> releases, List<DeliveryChange> delivery) {}

    /** Compares two states. A change of settings counts only for a target that runs something in both. */
    public static TargetPlan between(TargetResolution before, TargetResolution after, List<DeliveryChange> delivery) {
        boolean isIdle = before.accepted().isEmpty() || after.accepted().isEmpty();
        return new TargetPlan(
                before,
                after,
                ReleaseChange.between(before, after),
                isIdle && !delivery.contains(DeliveryChange.RESUMED) ? List.of() : delivery,
                Optional.empty());
    }

    /** The same plan for a target that is paused and runs these releases. */
    public TargetPlan paused(TargetResolution running) {
        return new TargetPlan(
                before,
                after,
                List.of(),
                List.of(),
                Optional.of(new Pause(running, ReleaseChange.waiting(running, before, after), delivery)));
    }

    /** The changes that wait for a paused target, as a plan of their own; empty if none does. */
    public Optional<TargetPlan> waiting() {
        return pause.filter(
                        held -> !held.releases().isEmpty() || !held.delivery().isEmpty())
                .map(held -> new TargetPlan(held.running(), after, held.releases(), held.delivery(), Optional.empty()));
    }

    /** The changes that wait for the paused ones of some targets. */
    public static List<TargetPlan> waiting(Collection<TargetPlan> targets) {
        return targets.stream().flatMap(target -> target.waiting().stream()).toList();
    }

    /** The changes to the releases of some targets, grouped by outcome, the most severe first. */
    public static List<Rollout> rollouts(Collection<TargetPlan> targets) {
        return Rollout.of(targets.stream().collect(Collectors.toMap(TargetPlan::target, TargetPlan::releases)));
    }

    /** The bindings that are newly rejected, or rejected for a new reason. */
    public List<Rejection> newRejections() {
        return after.rejected().stream()
                .filter(now -> before.rejection(now.binding())
                        .filter(was ->
                                was.reason() == now.reason() && was.rule().equals(now.rule()))
                        .isEmpty())
                .toList();
    }

    /** The most severe thing that happens to the target. */
    public TargetChange change() {
        return Stream.concat(
                        releases.stream().map(ReleaseChange::type),
                        delivery.stream().map(_ -> TargetChange.SWITCH))
                .min(Comparator.naturalOrder())
                .orElse(TargetChange.UNCHANGED);
    }

    public ObjectKey target() {
        return after.target();
    }

    /** The reported attributes of a candidate. Labels and anti-affinity matter only through their outcome. */
    private record Contender(ObjectKey binding, ObjectKey release, String uniqueName, int priority) {
        static Contender of(Candidate candidate) {
            return new Contender(
                    candidate.binding(), candidate.release(), candidate.uniqueName(), candidate.priority());
        }
    }

    private record Failure(
            ObjectKey binding,
            ObjectKey release,
            Optional<Contender> contender,
            RejectionReason reason,
            Optional<ObjectKey> by,
            String rule) {
        static Failure of(Rejection rejection) {
            return new Failure(
                    rejection.binding(),
                    rejection.release(),
                    rejection.candidate().map(Contender::of),
                    rejection.reason(),
                    rejection.by(),
                    rejection.rule());
        }
    }

    /** Whether anything reported about the target differs, including rejection reasons. */
    public boolean isChanged() {
        return change() != TargetChange.UNCHANGED
                || waiting().isPresent()
                || !accepted(before).equals(accepted(after))
                || !rejected(before).equals(rejected(after));
    }

    private static List<Contender> accepted(TargetResolution resolution) {
        return resolution.accepted().stream().map(Contender::of).toList();
    }

    private static List<Failure> rejected(TargetResolution resolution) {
        return resolution.rejected().stream().map(Failure::of).toList();
    }
}
