package io.fleetgate.rollout.chart;

import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.chart.artifact.Destination;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.name.HashedName;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.pull.PullSecrets;
import io.fleetgate.rollout.chart.task.DesiredTask;
import io.fleetgate.rollout.chart.task.SpecEquality;
import io.fleetgate.rollout.chart.task.TaskName;
import io.fleetgate.rollout.chart.task.TaskState;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy.UnmatchedHosts;
import java.util.Optional;
import java.util.Set;

/** Computes the desired RenderTask and its progress for each accepted release of a target. */
final class ReleaseTasks {
    private final Snapshot snapshot;
    private final ReleaseInputs inputs;
    private final UnmatchedHosts unmatchedHosts;
    private final Destination destination;
    private final PullSecrets.Resolved pullSecrets;
    private final OwnedTasks owned;

    ReleaseTasks(
            ResolvedFleet fleet,
            ReleaseInputs inputs,
            Destination destination,
            PullSecrets.Resolved pullSecrets,
            OwnedTasks owned) {
        this.snapshot = fleet.snapshot();
        this.inputs = inputs;
        this.unmatchedHosts = fleet.policy().unmatchedHosts();
        this.destination = destination;
        this.pullSecrets = pullSecrets;
        this.owned = owned;
    }

    ReleaseOutcome outcome(Candidate candidate) {
        ReleaseInputs.Input input = inputs.of(candidate.release(), pullSecrets);
        Optional<String> blocker = RenderBlockers.deletion(snapshot, candidate, input.release(), input.version())
                .or(destination::problem);
        if (blocker.isPresent()) {
            return newest(candidate)
                    .map(task -> kept(candidate, task))
                    .orElseGet(() -> new ReleaseOutcome.Unfinished(candidate, Optional.empty(), blocker.get()));
        }
        if (unmatchedHosts == UnmatchedHosts.REFUSE && !input.unmatchedHosts().isEmpty()) {
            return new ReleaseOutcome.UnmatchedHost(
                    candidate, newest(candidate).map(DesiredTask.Kept::new), unmatched(input.unmatchedHosts()));
        }
        return outcome(candidate, wanted(input));
    }

    /** Whether a stored task is exactly the one that this release needs now. */
    boolean wants(Candidate candidate, FleetObject<RenderTaskSpec> task) {
        NewObject<RenderTaskSpec> wanted = wanted(inputs.of(candidate.release(), pullSecrets));
        return wanted.key().equals(task.key()) && SpecEquality.areEqual(wanted.spec(), task.spec());
    }

    private NewObject<RenderTaskSpec> wanted(ReleaseInputs.Input input) {
        ObjectKey release = input.release().key();
        String target = destination.target().name();
        ObjectKey key = HashedName.choose(
                snapshot,
                SolarKinds.RENDER_TASK,
                destination.beside(RenderNames.releaseTask(release, target, input.generation())),
                () -> destination.beside(RenderNames.longReleaseTask(release, target, input.generation())),
                stored -> !stored.spec().ownerName().equals(target) && TaskName.isOfItsOwner(stored));
        return new NewObject<>(SolarKinds.RENDER_TASK, key, spec(input, key));
    }

    /** A stored task with the right content keeps its tag, so that pausing or unpausing one Target renders no other again. */
    private RenderTaskSpec spec(ReleaseInputs.Input input, ObjectKey key) {
        TaskSpecs specs = new TaskSpecs(destination);
        RenderTaskSpec usual = specs.release(input.release(), input.rendering());
        Optional<RenderTaskSpec> stored =
                snapshot.find(SolarKinds.RENDER_TASK, key).map(FleetObject::spec);
        if (stored.filter(task -> !task.tag().equals(usual.tag())).isPresent()) {
            RenderTaskSpec byContent = specs.release(input.release(), inputs.withContentTag(input));
            if (SpecEquality.areEqual(stored.get(), byContent)) {
                return byContent;
            }
        }
        return inputs.frozenTags().wouldOverwrite(usual)
                        && stored.filter(task -> SpecEquality.areEqual(task, usual))
                                .isEmpty()
                ? specs.release(input.release(), inputs.withContentTag(input))
                : usual;
    }

    private ReleaseOutcome outcome(Candidate candidate, NewObject<RenderTaskSpec> wanted) {
        Optional<FleetObject<RenderTaskSpec>> stored = snapshot.find(SolarKinds.RENDER_TASK, wanted.key());
        if (stored.isEmpty()) {
            return unfinished(candidate, new DesiredTask.Created(wanted), "");
        }
        if (stored.get().isTerminating()) {
            return new ReleaseOutcome.Unfinished(
                    candidate,
                    Optional.empty(),
                    "RenderTask " + wanted.key() + " is being deleted, so its name is not free yet");
        }
        return SpecEquality.areEqual(stored.get().spec(), wanted.spec())
                ? kept(candidate, stored.get())
                : unfinished(candidate, new DesiredTask.Replaced(stored.get(), wanted), "");
    }

    private static ReleaseOutcome kept(Candidate candidate, FleetObject<RenderTaskSpec> stored) {
        DesiredTask.Kept task = new DesiredTask.Kept(stored);
        return switch (TaskState.of(stored)) {
            case TaskState.Succeeded(String url) ->
                ChartAddress.parse(url)
                        .<ReleaseOutcome>map(chart -> new ReleaseOutcome.Done(candidate, task, chart))
                        .orElseGet(() -> new ReleaseOutcome.Failed(
                                candidate,
                                Optional.of(task),
                                "RenderTask " + stored.key() + " reports " + PrintableText.quoted(url)
                                        + ", which is not a valid chart address"));
            case TaskState.Failed(String message) ->
                new ReleaseOutcome.Failed(
                        candidate,
                        Optional.of(task),
                        "RenderTask " + stored.key() + " failed" + (message.isEmpty() ? "" : ": " + message));
            case TaskState.Unfinished(String cause) -> unfinished(candidate, task, cause);
        };
    }

    private static ReleaseOutcome unfinished(Candidate candidate, DesiredTask task, String cause) {
        return new ReleaseOutcome.Unfinished(
                candidate,
                Optional.of(task),
                "RenderTask " + task.key() + " is not finished" + (cause.isEmpty() ? "" : ": " + cause));
    }

    private Optional<FleetObject<RenderTaskSpec>> newest(Candidate candidate) {
        return owned.newest(RenderNames.releaseRepository(destination.target().namespace(), candidate.release()));
    }

    private static String unmatched(Set<String> hosts) {
        return "no RegistryBinding of the Target is for host "
                + String.join(", ", hosts.stream().map(PrintableText::quoted).toList());
    }
}
