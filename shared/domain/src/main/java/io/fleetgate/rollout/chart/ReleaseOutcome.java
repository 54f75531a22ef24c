package io.fleetgate.rollout.chart;

import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.task.DesiredTask;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.Optional;

/** The RenderTask of one accepted release, if any, and its progress. */
sealed interface ReleaseOutcome {

    /** The chart is pushed. */
    record Done(Candidate release, DesiredTask.Kept kept, ChartAddress chart) implements ReleaseOutcome {
        @Override
        public Optional<DesiredTask> task() {
            return Optional.of(kept);
        }

        @Override
        public String why() {
            return "its chart is " + chart.url();
        }
    }

    /** The task failed or reported an invalid chart address. */
    record Failed(Candidate release, Optional<DesiredTask> task, String why) implements ReleaseOutcome {}

    /** Its chart is being rendered, or will be. */
    record Unfinished(Candidate release, Optional<DesiredTask> task, String why) implements ReleaseOutcome {}

    /** An artifact is on a host for which the target lacks a required RegistryBinding. */
    record UnmatchedHost(Candidate release, Optional<DesiredTask> task, String why) implements ReleaseOutcome {}

    Candidate release();

    Optional<DesiredTask> task();

    /** The text that follows the release's name in a condition message. */
    String why();
}
