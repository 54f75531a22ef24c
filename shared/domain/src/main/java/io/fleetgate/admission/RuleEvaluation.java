package io.fleetgate.admission;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.problem.WarningPriority;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.ObjectRule;
import io.fleetgate.core.rule.WarningRule;
import io.fleetgate.core.rule.policy.Mode;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.rollout.blastradius.BlastRadius;
import io.fleetgate.rollout.impact.ImpactWarning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the rules for one change, each in its mode for the object's namespace. */
final class RuleEvaluation {
    private final Function<Rule, Mode> modes;
    private final Snapshot overlay;
    private final Change change;
    private final List<Problem> errors = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();

    private @Nullable UndecidableException undecided;

    RuleEvaluation(Function<Rule, Mode> modes, Snapshot overlay, Change change) {
        this.modes = modes;
        this.overlay = overlay;
        this.change = change;
    }

    <S> void created(KindRules<S> rules, FleetObject<S> object) {
        rules.objectRules().forEach(each -> evaluate(each.rule(), each.check(), object));
        rules.createRules().forEach(each -> evaluate(each.rule(), each.check(), object));
        rules.warningRules().forEach(each -> evaluate(each.rule(), over(each.check()), object));
    }

    /**
     * Existing problems do not deny. Warning rules check the spec, so they never deny an update that leaves it
     * unchanged.
     */
    <S> void updated(KindRules<S> rules, FleetObject<S> before, FleetObject<S> after) {
        Mode strictestWarningMode = before.spec().equals(after.spec()) ? Mode.WARN : Mode.ENFORCE;
        rules.objectRules().forEach(each -> evaluate(each.rule(), Mode.ENFORCE, each.check(), before, after));
        rules.updateRules()
                .forEach(each ->
                        check(each.rule(), Mode.ENFORCE, found -> each.check().check(before, after, found)));
        rules.warningRules()
                .forEach(each -> evaluate(each.rule(), strictestWarningMode, over(each.check()), before, after));
    }

    /** References that block a deletion never deny it. */
    void deleted(FleetObject<?> before) {
        check(Rule.STAYS_TERMINATING, Mode.WARN, found -> DeletionWarnings.check(overlay, before, found));
    }

    /** Evaluates a rule that sets the severity of each problem itself. */
    void checkWithSeverity(Rule rule, Supplier<Stream<Problem>> evaluation) {
        Mode mode = modes.apply(rule);
        run(
                mode,
                () -> evaluation.get().forEach(problem -> report(rule, problem.isError() ? mode : Mode.WARN, problem)));
    }

    /** Evaluates the impact on targets. Only the blast radius can deny a deletion. */
    void impact(LazyImpact impact, BlastRadius radius, Predicate<ImpactWarning> isDuplicate) {
        Mode strictest = strictestMode();
        checkWithSeverity(Rule.BLAST_RADIUS, () -> impact.blastRadius(radius).stream());
        run(
                strictestImpactMode().atMost(strictest),
                () -> impact.warnings().forEach(impactWarning -> {
                    Mode mode = modes.apply(impactWarning.rule()).atMost(strictest);
                    if (mode != Mode.OFF && !isDuplicate.test(impactWarning)) {
                        report(impactWarning.rule(), mode, impactWarning.problem());
                    }
                }));
    }

    /** A change that alters what a Release installs, but not which Release wins. */
    void contentChange(LazyImpact impact) {
        check(Rule.TARGET_CHANGES, Mode.ENFORCE, found -> impact.deployments().forEach(found));
    }

    /** The applications that a change reinstalls. */
    void reinstalls(LazyImpact impact) {
        check(
                Rule.TARGET_REINSTALLS,
                strictestMode(),
                found -> impact.reinstalls().forEach(found));
    }

    boolean hasWarning(Reason reason) {
        return warnings.stream().anyMatch(warning -> warning.reason() == reason);
    }

    private Mode strictestMode() {
        return change instanceof Change.Delete ? Mode.WARN : Mode.ENFORCE;
    }

    private Mode strictestImpactMode() {
        return ImpactWarning.RULES.stream()
                .map(modes)
                .max(Comparator.naturalOrder())
                .orElse(Mode.OFF);
    }

    /**
     * Returns the verdict, with the most severe warning first.
     *
     * @throws UndecidableException if nothing denies, but an enforced rule could not be evaluated
     */
    Verdict verdict() {
        warnings.sort(WarningPriority.MOST_SEVERE_FIRST);
        if (!errors.isEmpty()) {
            return new Verdict.Denied(List.copyOf(errors), List.copyOf(warnings));
        }
        if (undecided != null) {
            throw undecided;
        }
        return new Verdict.Allowed(List.copyOf(warnings));
    }

    private <S> void evaluate(Rule rule, ObjectRule<S> check, FleetObject<S> object) {
        check(rule, Mode.ENFORCE, found -> check.check(object, found));
    }

    private <S> void evaluate(
            Rule rule, Mode strictest, ObjectRule<S> check, FleetObject<S> before, FleetObject<S> after) {
        Mode mode = modes.apply(rule).atMost(strictest);
        Ratchet<S> ratchet = new Ratchet<>(check, before, after);
        run(
                mode,
                () -> check.check(
                        after,
                        problem -> report(
                                rule, mode == Mode.ENFORCE && ratchet.holds(problem) ? Mode.WARN : mode, problem)));
    }

    /** Runs a check that passes its problems to a consumer, in the rule's mode but at most in {@code strictest}. */
    private void check(Rule rule, Mode strictest, Consumer<Consumer<Problem>> check) {
        Mode mode = modes.apply(rule).atMost(strictest);
        run(mode, () -> check.accept(problem -> report(rule, mode, problem)));
    }

    private <S> ObjectRule<S> over(WarningRule<S> warningRules) {
        return (object, problems) -> warningRules.check(overlay, object, problems);
    }

    /** Runs a check unless its rule is off. If an enforced rule lacks data, the request cannot be decided. */
    private void run(Mode mode, Runnable evaluation) {
        if (mode == Mode.OFF) {
            return;
        }
        try {
            evaluation.run();
        } catch (UndecidableException e) {
            notComputed(e);
            if (mode == Mode.ENFORCE && undecided == null && !(e.isForUnreadableObject() && wasMalformed())) {
                undecided = e;
            }
        }
    }

    /**
     * Lets malformed objects be fixed one at a time. A rule that reads a whole kind cannot run while another object is
     * malformed, so none could be fixed first. Changes to them are therefore decided by the rules that can run.
     */
    private boolean wasMalformed() {
        return switch (change) {
            case Change.Create _ -> false;
            case Change.Update(FleetObject<?> before, FleetObject<?> _) ->
                before.wrongType().isPresent();
            case Change.Delete(FleetObject<?> before) -> before.wrongType().isPresent();
        };
    }

    private void notComputed(UndecidableException cause) {
        Problem warning = Problem.warning(
                "", Reason.NOT_COMPUTED, "the impact was not computed: " + cause.getMessage(), cause.fix());
        if (!warnings.contains(warning)) {
            warnings.add(warning);
        }
    }

    private void report(Rule rule, Mode mode, Problem problem) {
        Problem weighed = mode.withSeverity(problem).foundBy(rule.wireName());
        (weighed.isError() ? errors : warnings).add(weighed);
    }
}
