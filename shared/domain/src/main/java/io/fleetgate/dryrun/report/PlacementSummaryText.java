package io.fleetgate.dryrun.report;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.Count;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.explain.Placement;
import io.fleetgate.rollout.explain.PlacementSummary;
import io.fleetgate.rollout.selection.Selection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the placement of a Profile or Release as text. */
public final class PlacementSummaryText {
    private final Lines lines = new Lines();
    private final int limit;

    private PlacementSummaryText(int limit) {
        this.limit = limit;
    }

    /**
     * Writes the summary.
     *
     * @param limit maximum number of targets per list; the rest are counted
     */
    public static byte[] write(PlacementSummary summary, int limit) {
        PlacementSummaryText writer = new PlacementSummaryText(limit);
        writer.print(summary);
        return writer.lines.toUtf8();
    }

    private void print(PlacementSummary summary) {
        lines.add(summary.object().kind().name() + " " + summary.object().key() + ": accepted on "
                + Count.of(summary.accepted().size(), "target") + ", rejected on "
                + summary.rejected().size() + ", waiting for a name on "
                + summary.waiting().size() + paused(summary)
                + (summary.skipped().isEmpty()
                        ? ""
                        : ", skips " + summary.skipped().size()));
        if (!summary.note().isEmpty()) {
            lines.add("  " + summary.note());
        }
        summary.stages()
                .forEach(stage -> lines.add("  stage " + stage.name() + ": "
                        + Count.of(stage.targets().size(), "target")
                        + (stage.isReached() ? ", reached" : ", not reached")));
        summary.rollouts()
                .forEach(rollout -> lines.add("  " + rollout.text()
                        + (rollout.description().type() == TargetChange.SWITCH
                                ? ", compared with the runner-up"
                                : "")));
        summary.accepted().stream().limit(limit).forEach(placement -> placement("= ", placement));
        more(summary.accepted());
        summary.rejected().stream().limit(limit).forEach(placement -> placement("x ", placement));
        more(summary.rejected());
        for (ObjectKey target : summary.waiting().stream().limit(limit).toList()) {
            lines.add("  ~ " + target + "  waiting: another ReleaseBinding already has the generated name");
        }
        more(summary.waiting());
        List<Map.Entry<ObjectKey, Selection.Skipped>> skipped = summary.skippedInOrder();
        skipped.stream()
                .limit(limit)
                .forEach(each -> lines.add("  - " + each.getKey() + "  "
                        + each.getValue().reason() + ": " + each.getValue().message()));
        more(skipped);
    }

    private static String paused(PlacementSummary summary) {
        long paused = Stream.concat(summary.accepted().stream(), summary.rejected().stream())
                .filter(Placement::isPaused)
                .count();
        return paused == 0 ? "" : ", paused on " + paused;
    }

    private void placement(String mark, Placement placement) {
        lines.add("  " + mark + placement.target() + "  "
                + placement
                        .outcome()
                        .rejection()
                        .map(rejection -> rejection.reason().wireName() + "  ")
                        .orElse("")
                + "binding " + BindingOutcomeText.binding(placement.outcome())
                + (placement.isPaused() ? "  (paused)" : ""));
        lines.add("      " + placement.outcome().rule());
    }

    private void more(List<?> all) {
        if (all.size() > limit) {
            lines.add("    +" + (all.size() - limit) + " more");
        }
    }
}
