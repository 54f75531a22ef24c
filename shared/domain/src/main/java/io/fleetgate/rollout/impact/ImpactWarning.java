package io.fleetgate.rollout.impact;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.Rule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A warning about one effect of a change.
 *
 * @param rule the rule whose mode decides whether the problem is ignored, reported or enforced
 * @param problem always has warning severity
 */
public record ImpactWarning(Rule rule, Problem problem) {

    /** All rules that produce impact warnings. */
    public static final Set<Rule> RULES = Set.copyOf(EnumSet.of(
            Rule.MISSING_GRANT,
            Rule.SKIPPED_TARGETS,
            Rule.TARGET_CHANGES,
            Rule.TENANT_EVICTION,
            Rule.SILENT_ABSENCE,
            Rule.PRIORITY_TIES,
            Rule.DUPLICATE_OUTPUT_NAMES,
            Rule.LIVE_BINDINGS));

    /** A warning about the whole object. */
    ImpactWarning(Rule rule, Reason reason, String message, String fix) {
        this(rule, Problem.warning("", reason, message, fix));
    }

    /**
     * Returns all warnings about the impact of a change on targets, grouped by subject.
     *
     * @throws io.fleetgate.core.store.UndecidableException if needed objects are not synced or malformed, or the
     *     deadline has passed
     */
    public static List<ImpactWarning> all(ChangeImpact impact) {
        List<ImpactWarning> found = new ArrayList<>();
        Deployments.of(impact).forEach(problem -> found.add(new ImpactWarning(Rule.TARGET_CHANGES, problem)));
        Evictions.find(impact, found::add);
        UndeployedNames.find(impact, found::add);
        LiveBindings.find(impact, found::add);
        TakenNames.find(impact, found::add);
        SharedNames.find(impact, found::add);
        SkippedTargets.find(impact, found::add);
        Ties.find(impact, found::add);
        UngrantedBindings.find(impact, found::add);
        return List.copyOf(found);
    }
}
