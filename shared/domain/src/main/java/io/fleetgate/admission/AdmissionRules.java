package io.fleetgate.admission;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Mode;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.blastradius.AccumulatedLoss;
import io.fleetgate.rollout.blastradius.BlastRadius;
import io.fleetgate.rollout.impact.ChangeImpact;
import io.fleetgate.rollout.impact.ImpactWarning;
import io.fleetgate.rollout.impact.Reinstalls;
import io.fleetgate.rollout.impact.Transition;
import io.fleetgate.rollout.resolution.ChangePredicate;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.rollout.rules.SolarRules;
import io.fleetgate.templates.rules.ConfigRules;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.rules.TenantRules;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates changes, with each rule in the mode configured for the object's namespace. Only problems that a change
 * introduces can deny it; unchanged problems of the stored object are warnings. Only the blast radius can deny a
 * deletion. Updates of a terminating object are allowed.
 *
 * <p>This class alone chooses which checks a kind gets.
 */
public final class AdmissionRules {
    private final Map<GroupKind, KindRules<?>> rules;
    private final RulePolicy policy;
    private final BlastRadius blastRadius;
    private final TenantRules tenants;

    /** Creates the rules with the default tenant settings. */
    public AdmissionRules(RulePolicy policy) {
        this(new HashMap<>(), policy, new BlastRadius(policy.blastRadius()), TenantPolicy.DEFAULT);
        SolarRules.all().forEach(this::add);
        add(ConfigRules.of());
    }

    private AdmissionRules(
            Map<GroupKind, KindRules<?>> rules, RulePolicy policy, BlastRadius blastRadius, TenantPolicy tenants) {
        this.rules = rules;
        this.policy = policy;
        this.blastRadius = blastRadius;
        this.tenants = new TenantRules(tenants);
    }

    /** Returns the rules with other tenant settings. It is cheap enough to call for each request. */
    public AdmissionRules with(TenantPolicy other) {
        return new AdmissionRules(rules, policy, blastRadius, other);
    }

    public TenantPolicy tenantPolicy() {
        return tenants.policy();
    }

    /**
     * Validates the change of one admission request. Unlike a plan, the response also warns about tenant boundaries.
     *
     * @param stored the cached fleet; the old object in the change replaces the cached one, because the cache may lag
     * @param deadline for computing the impact on targets
     * @throws io.fleetgate.core.store.UndecidableException if an enforced rule needs unavailable data or runs out of
     *     time
     */
    public Verdict admit(Snapshot stored, Change change, RolloutPolicy rollout, Deadline deadline) {
        ResolvedFleet base = new ResolvedFleet(before(stored, change), rollout, deadline);
        ResolvedFleet overlay = base.with(ChangeSet.of(change));
        Verdict verdict = validate(base, overlay, overlay, change);
        if (!(verdict instanceof Verdict.Allowed)) {
            return verdict;
        }
        if (change.kind().equals(SolarKinds.TARGET) || change.kind().equals(HapticKinds.TEMPLATE_CONFIG)) {
            return verdict.and(checkHandoff(base.snapshot(), change));
        }
        return OpenBaoKinds.ALL.contains(change.kind())
                ? verdict.and(previewBoundaries(base.snapshot(), change, deadline))
                : verdict;
    }

    /** Whether the webhook must also render the object's templates, once these rules have allowed the change. */
    public static boolean needsRendering(Change change) {
        return change.kind().equals(HapticKinds.TEMPLATE_CONFIG);
    }

    /**
     * Validates the object and its references, but not the impact of the change on the fleet.
     *
     * @param overlay the fleet with the whole change set applied, including this change
     * @throws io.fleetgate.core.store.UndecidableException if an enforced rule needs data that is unavailable
     */
    public Verdict validate(Snapshot overlay, Change change) {
        RuleEvaluation evaluation = evaluation(overlay, change);
        validateObject(evaluation, change);
        return evaluation.verdict();
    }

    /**
     * Validates a change, including its impact on targets.
     *
     * @param base the stored fleet
     * @param alone the base with only this change applied
     * @param together the base with the whole change set applied; the same instance as {@code alone} if there is no
     *     other change
     * @throws io.fleetgate.core.store.UndecidableException if an enforced rule needs unavailable data or runs out of
     *     time
     */
    public Verdict validate(ResolvedFleet base, ResolvedFleet alone, ResolvedFleet together, Change change) {
        RuleEvaluation evaluation = evaluation(together.snapshot(), change);
        validateObject(evaluation, change);
        LazyImpact impact = new LazyImpact(base, alone, together, change);
        if (ChangePredicate.isPossible(change)) {
            evaluation.impact(impact, blastRadius, warning -> isDuplicate(warning, change, evaluation));
        } else if (ChangePredicate.mayChangeContent(change)) {
            evaluation.contentChange(impact);
        } else if (change.kind().equals(OpenBaoKinds.TENANT)) {
            evaluation.checkWithSeverity(
                    Rule.TENANT_HOLDER, () -> tenants.conflict(base.snapshot(), together.snapshot(), change).stream());
        }
        if (Reinstalls.arePossible(change)) {
            evaluation.reinstalls(impact);
        }
        return evaluation.verdict();
    }

    /**
     * Returns warnings on how a change to a tenant, cluster or restore affects boundaries. Plans show this in their own
     * section.
     */
    public Verdict previewBoundaries(Snapshot base, Change change, Deadline deadline) {
        RuleEvaluation evaluation = evaluation(base, change);
        evaluation.checkWithSeverity(Rule.BOUNDARY_CHANGES, () -> tenants.preview(base, change, deadline));
        return evaluation.verdict();
    }

    /** Warns if a Target or config has to wait for a tenant. Plans report this once for each namespace. */
    private Verdict checkHandoff(Snapshot base, Change change) {
        RuleEvaluation evaluation = evaluation(base, change);
        evaluation.checkWithSeverity(Rule.MISSING_TENANT, () -> tenants.missingHandoff(base, change).stream());
        return evaluation.verdict();
    }

    /**
     * Returns a loss that only the combined changes cause, as a warning on the Profile.
     *
     * @param together the transitions of the whole change set
     * @param alone the impact of each change on its own
     */
    public Optional<AccumulatedLoss> validateTogether(
            ResolvedFleet base, Collection<Transition> together, Stream<ChangeImpact> alone) {
        return blastRadius
                .accumulated(base, together, alone)
                .filter(loss -> policy.mode(Rule.BLAST_RADIUS, loss.profile().namespace()) != Mode.OFF);
    }

    /** The StaysTerminating warning of a Release already names its bindings. */
    private static boolean isDuplicate(ImpactWarning warning, Change change, RuleEvaluation evaluation) {
        return warning.rule() == Rule.LIVE_BINDINGS
                && change.kind().equals(SolarKinds.RELEASE)
                && evaluation.hasWarning(Reason.STAYS_TERMINATING);
    }

    private static Snapshot before(Snapshot stored, Change change) {
        return switch (change) {
            case Change.Create create -> stored.without(create.kind(), create.key());
            case Change.Update(FleetObject<?> before, FleetObject<?> _) -> stored.with(before);
            case Change.Delete(FleetObject<?> before) -> stored.with(before);
        };
    }

    private void add(KindRules<?> kindRules) {
        rules.put(kindRules.kind().groupKind(), kindRules);
    }

    private RuleEvaluation evaluation(Snapshot overlay, Change change) {
        String namespace = change.key().namespace();
        return new RuleEvaluation(rule -> policy.mode(rule, namespace), overlay, change);
    }

    private void validateObject(RuleEvaluation evaluation, Change change) {
        Optional.<KindRules<?>>ofNullable(rules.get(change.kind().groupKind()))
                .or(() -> tenants.of(change.kind()))
                .ifPresent(kindRules -> validateObject(evaluation, kindRules, change));
    }

    private static <S> void validateObject(RuleEvaluation evaluation, KindRules<S> kindRules, Change change) {
        switch (change) {
            case Change.Create(FleetObject<?> after) ->
                evaluation.created(kindRules, kindRules.kind().cast(after));
            case Change.Update(FleetObject<?> before, FleetObject<?> after) -> {
                if (!before.isTerminating() && !after.isTerminating()) {
                    evaluation.updated(
                            kindRules,
                            kindRules.kind().cast(before),
                            kindRules.kind().cast(after));
                }
            }
            case Change.Delete(FleetObject<?> before) -> evaluation.deleted(before);
        }
    }
}
