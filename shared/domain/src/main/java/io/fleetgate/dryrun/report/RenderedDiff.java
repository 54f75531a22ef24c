package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.dryrun.plan.rendered.RenderedFile;
import io.fleetgate.dryrun.plan.rendered.RenderedObject;
import io.fleetgate.dryrun.plan.rendered.RenderedPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Unified diffs of rendered output. A long diff is truncated with a note. */
final class RenderedDiff {
    /** Maximum lines per diff. */
    private static final int MAX_LINES = 2_000;

    /** Maximum total lines of two compared texts. The time to compare them grows with the number of differing lines. */
    private static final int MAX_COMPARED_LINES = 20_000;

    private RenderedDiff() {}

    /** All diffs of a config, in the order of its plan. Each is built when it is asked for. */
    static Stream<Supplier<List<String>>> lazily(RenderedPlan plan, Deadline deadline) {
        List<Supplier<List<String>>> diffs = new ArrayList<>();
        plan.objects().shown().forEach(object -> diffs.add(() -> of(object, deadline)));
        plan.files().shown().forEach(file -> diffs.add(() -> of(plan.config(), file, deadline)));
        plan.statuses().shown().forEach(status -> diffs.add(() -> of(status, deadline)));
        return diffs.stream();
    }

    static List<String> of(RenderedObject object, Deadline deadline) {
        String file = object.id().kind().name() + "/" + object.id().key();
        return ObjectDiff.withheld(file, object.before(), object.after())
                .orElseGet(() -> of(
                        file,
                        object.before().map(RenderedDiff::yaml),
                        object.after().map(RenderedDiff::yaml),
                        deadline));
    }

    static List<String> of(ObjectKey config, RenderedFile file, Deadline deadline) {
        return of(
                config + "/" + file.path(),
                file.before().map(text -> text.lines().toList()),
                file.after().map(text -> text.lines().toList()),
                deadline);
    }

    private static List<String> of(
            String file, Optional<List<String>> before, Optional<List<String>> after, Deadline deadline) {
        deadline.check();
        int compared = before.map(List::size).orElse(0) + after.map(List::size).orElse(0);
        if (before.isPresent() && after.isPresent() && compared > MAX_COMPARED_LINES) {
            return List.of(
                    "--- a/" + file,
                    "+++ b/" + file,
                    "… " + before.get().size() + " lines before and "
                            + after.get().size() + " after, too many to compare");
        }
        List<String> lines = UnifiedDiff.of(file, before, after, deadline);
        if (lines.size() <= MAX_LINES) {
            return lines;
        }
        List<String> cut = new ArrayList<>(lines.subList(0, MAX_LINES));
        cut.add("… " + (lines.size() - MAX_LINES) + " more lines");
        return cut;
    }

    private static List<String> yaml(ObjectNode object) {
        return Yaml.lines(ObjectDiff.withoutServerFields(object));
    }
}
