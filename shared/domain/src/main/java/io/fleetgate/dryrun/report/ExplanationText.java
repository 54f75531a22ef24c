package io.fleetgate.dryrun.report;

import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.change.Aspect;
import io.fleetgate.rollout.change.ChangeDescription;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.explain.BindingOutcome;
import io.fleetgate.rollout.explain.SuggestedFix;
import io.fleetgate.rollout.explain.TargetExplanation;
import io.fleetgate.rollout.explain.VerifiedFix;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;

/**
 * Writes a target's explanation as text: every binding in order of precedence, with {@code =} marking accepted ones.
 */
public final class ExplanationText {
    private static final String INDENT = "        ";

    private final Lines lines = new Lines();

    private ExplanationText() {}

    public static byte[] write(TargetExplanation explanation) {
        ExplanationText writer = new ExplanationText();
        writer.explain(explanation);
        return writer.lines.toUtf8();
    }

    private void explain(TargetExplanation explanation) {
        TargetResolution resolution = explanation.resolution();
        int bindings = explanation.outcomes().size();
        lines.add("target " + resolution.target() + ": " + resolution.accepted().size() + " of " + bindings
                + (bindings == 1 ? " binding is accepted" : " bindings are accepted"));
        if (!explanation.note().isEmpty()) {
            lines.add("note: " + explanation.note());
        }
        if (explanation.pause().isPresent()) {
            lines.add("paused: the target keeps its charts until spec.paused is removed");
        }
        for (ReleaseChange change : explanation.waiting()) {
            ChangeDescription description = ChangeDescription.of(change);
            lines.add(INDENT + "waiting: " + change.type().wireName() + " " + description.subject()
                    + (description.remarks().isEmpty() ? "" : " (" + description.remarks() + ")"));
        }
        int place = 1;
        for (BindingOutcome outcome : explanation.outcomes()) {
            explain(resolution, outcome, place++);
        }
        explanation
                .skipped()
                .forEach(each -> lines.add("  - Profile " + each.profile() + "  "
                        + each.cause().reason() + ": " + each.cause().message()));
        resolution
                .absent()
                .forEach(
                        uniqueName -> lines.add(
                                "  ! " + PrintableText.plain(uniqueName)
                                        + "  no release is deployed for this unique name: the first candidate is excluded, and there is no fallback"));
    }

    private void explain(TargetResolution resolution, BindingOutcome outcome, int place) {
        lines.add("%3d %s".formatted(place, BindingOutcomeText.headline(outcome)));
        lines.add(INDENT + "binding " + BindingOutcomeText.binding(outcome));
        lines.add(INDENT + outcome.rule());
        if (outcome.isAccepted()) {
            resolution
                    .runnerUp(outcome.candidate().orElseThrow().uniqueName())
                    .ifPresent(next -> lines.add(INDENT + "runner-up: Release " + next.release() + " by binding "
                            + next.binding() + difference(next, outcome)));
        }
        outcome.suggestion().ifPresent(this::suggestion);
    }

    private static String difference(Rejection runnerUp, BindingOutcome winner) {
        ReleaseChange.Switch change = ReleaseChange.Switch.of(
                runnerUp.candidate().orElseThrow(), winner.candidate().orElseThrow());
        ChangeDescription description = ChangeDescription.of(change);
        return change.aspects().contains(Aspect.VERSION) && !change.aspects().contains(Aspect.COMPONENT)
                ? " (" + description.subject() + (description.isDowngrade() ? ", downgrade)" : ")")
                : "";
    }

    private void suggestion(SuggestedFix suggestion) {
        String before = "to win: ";
        for (VerifiedFix remedy : suggestion.fixes()) {
            lines.add(INDENT + before + remedy.sentence());
            before = "    or: ";
        }
        if (!suggestion.note().isEmpty()) {
            lines.add(INDENT + (suggestion.fixes().isEmpty() ? "to win: " : "note: ") + suggestion.note());
        }
    }
}
