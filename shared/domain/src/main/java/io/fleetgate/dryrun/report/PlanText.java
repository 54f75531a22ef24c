package io.fleetgate.dryrun.report;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.plan.ObjectPlan;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.PlanProblem;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.conflict.Candidate;
import java.io.IOException;
import java.io.OutputStream;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The verbose text report and the diff report. Both list every object that is written. */
final class PlanText {
    private final Lines lines;

    private final Deadline deadline;
    private final OutputStream out;

    PlanText(Palette palette, Deadline deadline, OutputStream out) {
        this.lines = new Lines(palette);
        this.deadline = deadline;
        this.out = out;
    }

    void write(Plan plan) throws IOException {
        lines.add(plan.headline());
        if (!plan.problems().isEmpty() || !plan.notes().isEmpty()) {
            lines.add("");
            plan.problems().forEach(this::problem);
        }
        plan.notes().forEach(note -> lines.add("note  " + note));
        table(TargetTable.of(plan.targets(), EnumSet.allOf(TargetChange.class), deadline));
        table(StageReport.table(plan.stages(), deadline));
        table(rejections(plan.targets(), deadline));
        table(objects(plan.objects()));
        table(TenantReport.table(plan.tenants()));
        table(RenderedText.table(plan.rendered()));
        RenderedText.omissions(plan.rendered()).forEach(lines::add);
        table(SetText.table(plan.applied()));
        SetText.approvals(plan.applied()).forEach(lines::add);
        lines.moveTo(out);
        for (Iterator<List<String>> diffs = diffs(plan, deadline); diffs.hasNext(); ) {
            lines.add("");
            diff(diffs.next());
        }
    }

    /** Writes only diffs, preceded by comment lines that {@code patch} ignores. */
    void writeAsDiff(Plan plan) throws IOException {
        lines.add("# " + plan.headline());
        plan.problems()
                .forEach(found ->
                        lines.add("# " + heading(found) + ": " + found.problem().sentence()));
        plan.notes().forEach(note -> lines.add("# note  " + note));
        lines.moveTo(out);
        for (Iterator<List<String>> diffs = diffs(plan, deadline); diffs.hasNext(); ) {
            diff(diffs.next());
        }
    }

    /** Builds the diffs lazily. */
    static Iterator<List<String>> diffs(Plan plan, Deadline deadline) {
        Stream<List<String>> ofTenants = plan.tenants().stream()
                .flatMap(tenant -> tenant.objects().stream())
                .map(object -> TenantReport.diff(object, deadline));
        Stream<List<String>> ofConfigs = plan.rendered().stream()
                .flatMap(rendered -> RenderedDiff.lazily(rendered, deadline))
                .map(Supplier::get);
        return Stream.concat(
                        plan.objects().stream().map(object -> ObjectDiff.lines(object, deadline)),
                        Stream.concat(ofTenants, ofConfigs))
                .filter(diff -> !diff.isEmpty())
                .iterator();
    }

    static String heading(PlanProblem found) {
        return found.problem().severity().wireName() + "  " + ProblemEntries.subject(found);
    }

    private void problem(PlanProblem found) {
        lines.add(heading(found));
        ProblemEntries.details(found.problem()).forEach(line -> lines.add("    " + line));
    }

    private void table(Table table) throws IOException {
        if (!table.isEmpty()) {
            lines.add("");
            table.writeTo(lines);
        }
        lines.moveTo(out);
    }

    static Table rejections(List<TargetPlan> targets, Deadline deadline) {
        Table table = new Table("TARGET", "REJECTED", "UNIQUE NAME", "BINDING", "RELEASE", "WHY");
        for (TargetPlan target : targets) {
            deadline.check();
            target.newRejections()
                    .forEach(rejection -> table.add(
                            target.target().toString(),
                            rejection.reason().wireName(),
                            rejection
                                    .candidate()
                                    .map(Candidate::uniqueName)
                                    .map(PrintableText::plain)
                                    .orElse("-"),
                            rejection.binding().toString(),
                            rejection.release().toString(),
                            rejection.rule()));
        }
        return table;
    }

    static Table objects(List<ObjectPlan> objects) {
        Table table = new Table("ACTION", "BY", "OBJECT");
        objects.forEach(object -> table.add(
                object.action().wireName(),
                object.origin().wireName(),
                object.id().toString()));
        return table;
    }

    private void diff(List<String> diff) throws IOException {
        diff.forEach(lines::add);
        lines.moveTo(out);
    }
}
