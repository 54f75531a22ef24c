package io.fleetgate.admission;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Warns about a deletion that will not finish. */
final class DeletionWarnings {
    private DeletionWarnings() {}

    /** Reports nothing for an object without finalizers, which is removed at once. */
    static void check(Snapshot overlay, FleetObject<?> before, Consumer<Problem> warnings) {
        overlay.find(before.kind(), before.key()).ifPresent(terminating -> warn(overlay, terminating, warnings));
    }

    private static void warn(Snapshot overlay, FleetObject<?> terminating, Consumer<Problem> warnings) {
        List<String> holders = holders(overlay, terminating);
        if (!holders.isEmpty()) {
            warnings.accept(Problem.warning(
                    "", Reason.STAYS_TERMINATING, "stays Terminating, held by " + FirstFew.of(holders)));
        } else if (terminating.kind().equals(SolarKinds.RENDER_ARTIFACT)) {
            checkCredentials(overlay, SolarKinds.RENDER_ARTIFACT.cast(terminating), warnings);
        }
    }

    /** A RenderArtifact is removed only after its tag is deleted. */
    private static void checkCredentials(
            Snapshot overlay, FleetObject<RenderArtifactSpec> artifact, Consumer<Problem> warnings) {
        if (TagCredentials.of(overlay, artifact) instanceof TagCredentials.Refused(var reason, String message)) {
            warnings.accept(Problem.warning(
                    "", Reason.STAYS_TERMINATING, "stays Terminating, because its tag cannot be deleted: " + message));
        }
    }

    private static List<String> holders(Snapshot overlay, FleetObject<?> terminating) {
        List<String> holders = Lifecycle.holders(overlay, terminating);
        return terminating.kind().equals(SolarKinds.RENDER_ARTIFACT)
                ? Stream.concat(claims(overlay, terminating.key()), holders.stream())
                        .toList()
                : holders;
    }

    /** A RenderArtifact is kept while a RenderBinding refers to it. */
    private static Stream<String> claims(Snapshot overlay, ObjectKey artifact) {
        return overlay.lookup(RenderIndexes.BINDINGS_BY_ARTIFACT, artifact).stream()
                .map(binding -> binding.kind().name() + " " + binding.key());
    }
}
