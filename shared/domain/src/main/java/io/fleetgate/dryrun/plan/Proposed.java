package io.fleetgate.dryrun.plan;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.core.validation.ObjectNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares proposals with the stored objects, and collects the resulting changes and the errors of the proposals. */
final class Proposed {
    private static final Kind<?> NAMESPACE = Kind.unknown(new GroupKind("", "Namespace"), "v1");

    private final Snapshot base;
    private final Map<Change, Proposal> changes = new LinkedHashMap<>();
    private final List<PlanProblem> problems = new ArrayList<>();
    private final List<Proposal> unvalidated = new ArrayList<>();

    private Proposed(Snapshot base) {
        this.base = base;
    }

    static Proposed compare(Snapshot base, List<Proposal> proposals) {
        Proposed proposed = new Proposed(base);
        for (Proposal proposal : proposals) {
            switch (proposal) {
                case Proposal.Apply apply when apply.kind().isKnown() -> proposed.apply(apply);
                case Proposal.Delete delete when delete.kind().isKnown() -> proposed.delete(delete);
                case Proposal.Apply _, Proposal.Delete _ -> proposed.keepUnknown(proposal);
            }
        }
        return proposed;
    }

    ChangeSet changeSet() {
        return new ChangeSet(List.copyOf(changes.keySet()));
    }

    /** The changes and their proposals, in request order. */
    Map<Change, Proposal> changes() {
        return changes;
    }

    List<PlanProblem> problems() {
        return problems;
    }

    List<String> notes() {
        return UnknownKinds.note(unvalidated, "Fleetgate does not own the kind, and no config watches it");
    }

    private void apply(Proposal.Apply apply) {
        Optional<? extends FleetObject<?>> stored = base.find(apply.kind(), apply.key());
        if (stored.isEmpty()) {
            ObjectNames.problems(apply.kind().groupKind(), apply.key())
                    .forEach(problem -> problems.add(PlanProblem.at(apply, problem)));
            changes.put(new Change.Create(Merge.created(apply.object())), apply);
            return;
        }
        FleetObject<?> after = Merge.updated(stored.get(), apply.object());
        addedFinalizer(stored.get(), after).ifPresent(problem -> problems.add(PlanProblem.at(apply, problem)));
        if (!Merge.asStored(stored.get()).equals(after.document())) {
            changes.put(new Change.Update(stored.get(), after), apply);
        }
    }

    private void delete(Proposal.Delete delete) {
        Optional<? extends FleetObject<?>> stored = base.find(delete.kind(), delete.key());
        if (stored.isPresent()) {
            changes.put(new Change.Delete(stored.get()), delete);
        } else {
            problems.add(PlanProblem.at(
                    delete,
                    Problem.error(
                            "", Reason.NOT_FOUND, "does not exist, so it cannot be deleted", "correct the name")));
        }
    }

    /** Creating a Namespace needs no remark; tenant previews and the check for missing namespaces take it into account. */
    private void keepUnknown(Proposal proposal) {
        if (!proposal.kind().equals(NAMESPACE)) {
            unvalidated.add(proposal);
        } else if (proposal instanceof Proposal.Delete) {
            problems.add(
                    PlanProblem.at(
                            proposal,
                            Problem.warning(
                                    "kind",
                                    Reason.UNKNOWN_KIND,
                                    "deleting a Namespace deletes everything in it, but the plan shows only its Targets, Profiles, Releases, bindings, versions and grants")));
        }
    }

    /** The API server rejects a new finalizer on a terminating object before admission, so only plans need this check. */
    private static Optional<Problem> addedFinalizer(FleetObject<?> stored, FleetObject<?> after) {
        List<String> known = stored.metadata().finalizers();
        return after.metadata().finalizers().stream()
                .filter(finalizer -> stored.isTerminating() && !known.contains(finalizer))
                .findFirst()
                .map(finalizer -> Problem.invalid(
                        "metadata.finalizers",
                        PrintableText.quoted(finalizer) + " cannot be added to an object that is being deleted",
                        "remove the new finalizer from the document"));
    }
}
