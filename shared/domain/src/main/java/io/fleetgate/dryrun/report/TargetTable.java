package io.fleetgate.dryrun.report;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.text.Count;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.rollout.change.Aspect;
import io.fleetgate.rollout.change.ChangeDescription;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The verbose table of targets: one row for each unique name that a target loses, switches or gains. */
final class TargetTable {

    private static final String NOTHING = "-";
    private static final String PAUSED = "paused";

    private TargetTable() {}

    /** The rows with the given changes, by target. */
    static Table of(List<TargetPlan> targets, Set<TargetChange> changes, Deadline deadline) {
        Table table = new Table("TARGET", "CHANGE", "UNIQUE NAME", "BEFORE", "AFTER", "WHY");
        for (TargetPlan target : targets) {
            deadline.check();
            String name = target.target().toString();
            target.releases().stream()
                    .filter(change -> changes.contains(change.type()))
                    .forEach(change -> table.add(
                            name,
                            change.type().wireName(),
                            PrintableText.plain(change.uniqueName()),
                            release(change.before()),
                            release(change.after()),
                            why(target.after(), change)));
            if (changes.contains(TargetChange.SWITCH)) {
                target.delivery()
                        .forEach(change -> table.add(
                                name, TargetChange.SWITCH.wireName(), NOTHING, NOTHING, NOTHING, change.text()));
            }
            if (target.waiting().isPresent() && changes.contains(TargetChange.UNCHANGED)) {
                addWaiting(table, target.waiting().get());
            } else if (target.change() == TargetChange.UNCHANGED && changes.contains(TargetChange.UNCHANGED)) {
                table.add(
                        name,
                        target.change().wireName(),
                        Count.of(target.after().accepted().size(), "name"),
                        NOTHING,
                        NOTHING,
                        NOTHING);
            }
        }
        return table;
    }

    private static void addWaiting(Table table, TargetPlan waiting) {
        String name = waiting.target().toString();
        waiting.releases()
                .forEach(change -> table.add(
                        name,
                        PAUSED,
                        PrintableText.plain(change.uniqueName()),
                        release(change.before()),
                        release(change.after()),
                        why(waiting.after(), change)));
        waiting.delivery().forEach(change -> table.add(name, PAUSED, NOTHING, NOTHING, NOTHING, change.text()));
    }

    /** Why a release that ran before is rejected now; empty if its binding is deleted. */
    static Optional<String> rejection(TargetResolution after, Candidate lost) {
        return after.rejection(lost.binding())
                .or(() -> after.runnerUp(lost.uniqueName()))
                .map(Rejection::rule);
    }

    private static String release(Optional<Candidate> candidate) {
        return candidate
                .map(each -> each.release() + " " + ChangeDescription.version(each))
                .orElse(NOTHING);
    }

    private static String why(TargetResolution after, ReleaseChange change) {
        return switch (change) {
            case ReleaseChange.Lose(Candidate lost) ->
                rejection(after, lost)
                        .orElse(
                                lost.binding().name().isEmpty()
                                        ? "its binding is deleted"
                                        : "binding " + lost.binding() + " is deleted");
            case ReleaseChange.Gain(Candidate gained) -> after.rule(gained);
            case ReleaseChange.Switch each -> {
                String remarks = ChangeDescription.of(each).remarks();
                String cause = each.aspects().contains(Aspect.RELEASE) ? after.rule(each.to()) : "updated in place";
                yield remarks.isEmpty() ? cause : cause + " (" + remarks + ")";
            }
        };
    }
}
