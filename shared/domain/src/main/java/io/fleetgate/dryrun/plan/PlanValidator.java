package io.fleetgate.dryrun.plan;

import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.admission.Verdict;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.rollout.impact.ChangeImpact;
import io.fleetgate.rollout.impact.Transition;
import io.fleetgate.rollout.resolution.ChangePredicate;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates a change set. Reports the admission result of each change, its impact on the final state, and the problems
 * that only the changes together cause.
 */
record PlanValidator(AdmissionRules rules, ResolvedFleet before, ResolvedFleet after, Proposed proposed) {
    static final Comparator<PlanProblem> ERRORS_FIRST = Comparator.comparing(
                    (PlanProblem found) -> found.problem().severity())
            .thenComparingInt(PlanProblem::document)
            .thenComparingInt(PlanProblem::line)
            .thenComparing(PlanProblem::object)
            .thenComparing(found -> found.problem().path());

    /** With several documents these warnings are dropped, because the plan's target list has the same information. */
    private static final Set<Reason> SHOWN_BY_TARGETS =
            EnumSet.of(Reason.TARGETS_LOSE, Reason.TARGETS_SWITCH, Reason.TARGETS_GAIN, Reason.TARGETS_PAUSED);

    /** Several changes can cause the same warning. It is reported for the first only. */
    private static final Set<Reason> REPORTED_ONCE = EnumSet.of(
            Reason.TENANT_EVICTED,
            Reason.SILENT_ABSENCE,
            Reason.NAME_TAKEN,
            Reason.SHARED_UNIQUE_NAME,
            Reason.PRIORITY_TIE,
            Reason.UNKNOWN_TARGET_VERSION,
            Reason.NO_STAGE,
            Reason.UNGRANTED_BINDINGS);

    /**
     * Returns all problems, errors first, then by document and line.
     *
     * @param featureProblems the problems that the features found while planning
     */
    List<PlanProblem> validate(Collection<ObjectKey> affected, List<PlanProblem> featureProblems) {
        List<PlanProblem> problems = new ArrayList<>(proposed.problems());
        problems.addAll(featureProblems);
        if (proposed.changes().size() > 1) {
            addAccumulated(affected, problems);
        }
        MergedReinstalls reinstalls = new MergedReinstalls(before, after, () -> transitions(affected));
        // A merged warning goes to the first change that takes part, which must not depend on the order of the
        // documents.
        Map<ObjectId, List<Problem>> found = new HashMap<>();
        proposed.changes().keySet().stream()
                .sorted(Comparator.comparing(change -> ObjectId.of(change.after())))
                .forEach(change -> found.put(
                        ObjectId.of(change.after()),
                        proposed.changes().size() > 1 ? reinstalls.merge(change, validate(change)) : validate(change)));
        proposed.changes()
                .forEach((change, proposal) -> found.getOrDefault(ObjectId.of(change.after()), List.of())
                        .forEach(problem -> problems.add(PlanProblem.at(proposal, problem))));
        problems.sort(ERRORS_FIRST);
        if (proposed.changes().size() > 1) {
            removeRepetitions(problems);
        }
        return List.copyOf(problems);
    }

    private static void removeRepetitions(List<PlanProblem> problems) {
        Set<List<Object>> reported = new HashSet<>();
        problems.removeIf(found -> {
            Problem problem = found.problem();
            boolean isShownByTargets = SHOWN_BY_TARGETS.contains(problem.reason()) && !problem.isError();
            boolean isRepetition = REPORTED_ONCE.contains(problem.reason())
                    && !reported.add(List.of(problem.reason(), problem.message()));
            return isShownByTargets || isRepetition;
        });
    }

    private List<Problem> validate(Change change) {
        Verdict verdict = rules.validate(before, alone(change), after, change);
        List<Problem> found = new ArrayList<>(verdict.warnings());
        if (verdict instanceof Verdict.Denied denied) {
            found.addAll(denied.problems());
        }
        return found;
    }

    /** The fleet with only one change applied, as admission sees it when documents arrive one at a time. */
    private ResolvedFleet alone(Change change) {
        return proposed.changes().size() == 1 || !ChangePredicate.isPossible(change)
                ? after
                : before.with(ChangeSet.of(change));
    }

    private void addAccumulated(Collection<ObjectKey> affected, List<PlanProblem> problems) {
        List<Transition> together = transitions(affected);
        Stream<ChangeImpact> alone = proposed.changes().keySet().stream()
                .filter(ChangePredicate::isPossible)
                .map(this::effect);
        rules.validateTogether(before, together, alone)
                .map(loss -> new PlanProblem(new ObjectId(SolarKinds.PROFILE, loss.profile()), loss.problem(), 0, 0))
                .ifPresent(problems::add);
    }

    private List<Transition> transitions(Collection<ObjectKey> targets) {
        return targets.stream()
                .map(target -> Transition.of(before, after, target))
                .toList();
    }

    private ChangeImpact effect(Change change) {
        ResolvedFleet alone = alone(change);
        return ChangeImpact.of(before, alone, change, ChangeImpact.reach(before, alone, change));
    }
}
