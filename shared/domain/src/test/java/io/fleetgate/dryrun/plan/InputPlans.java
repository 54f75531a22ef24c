package io.fleetgate.dryrun.plan;

import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.List;
import java.util.stream.Collectors;

/** Plans unusual documents with the default rules. */
final class InputPlans {
    private InputPlans() {}

    /** Plans documents against a fleet. Either may be empty. */
    static Plan plan(String fleet, String change) {
        return Planned.PLANNER.plan(
                fleet.isEmpty() ? Fleet.empty() : Fleet.of(fleet), Fleet.apply(change), TargetScope.CHANGED);
    }

    static List<Candidate> accepted(Plan plan) {
        return plan.targets().stream()
                .flatMap(target -> target.after().accepted().stream())
                .toList();
    }

    /** The problems of documents, without those of targets. */
    static String problems(Plan plan) {
        return plan.problems().stream()
                .filter(found -> found.document() > 0)
                .map(found -> found.problem().severity() + " "
                        + found.problem().reason().wireName() + " "
                        + found.problem().path())
                .collect(Collectors.joining(", "));
    }
}
