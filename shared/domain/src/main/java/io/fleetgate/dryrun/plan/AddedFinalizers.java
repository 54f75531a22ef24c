package io.fleetgate.dryrun.plan;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Optional;

/**
 * Rejects finalizers that a document adds to a terminating object. The API server does this before admission, so only
 * plans need the check.
 */
final class AddedFinalizers {
    private AddedFinalizers() {}

    static Optional<Problem> problem(FleetObject<?> stored, FleetObject<?> after) {
        List<String> known = stored.metadata().finalizers();
        return stored.isTerminating()
                ? after.metadata().finalizers().stream()
                        .filter(finalizer -> !known.contains(finalizer))
                        .findFirst()
                        .map(AddedFinalizers::refused)
                : Optional.empty();
    }

    private static Problem refused(String finalizer) {
        return Problem.invalid(
                "metadata.finalizers",
                PrintableText.quoted(finalizer) + " cannot be added to an object that is being deleted",
                "remove the new finalizer from the document");
    }
}
