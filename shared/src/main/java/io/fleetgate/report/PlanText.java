package io.fleetgate.report;

import io.fleetgate.plan.ObjectPlan;
import io.fleetgate.plan.Plan;
import io.fleetgate.plan.PlanProblem;
import io.fleetgate.plan.TargetPlan;
import io.fleetgate.plan.rendered.RenderedPlan;
import io.fleetgate.problem.Problem;
import io.fleetgate.resolver.Candidate;
import io.fleetgate.rollout.Rejection;
import io.fleetgate.store.Allowance;
import io.fleetgate.store.UndecidableException;
import io.fleetgate.tenancy.preview.TenantPlan;
import io.fleetgate.text.PrintableText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A plan for people, the answer in the first line: what is wrong, what becomes of the targets, which bindings do not take
 * effect any more or for another reason, what is written, and last the diffs.
 */
public final class PlanText {
    private final Lines lines = new Lines();

    private final Allowance allowance;
    private final OutputStream out;

    private PlanText(Allowance allowance, OutputStream out) {
        this.allowance = allowance;
        this.out = out;
    }

    /**
     * The plan.
     *
     * @throws UndecidableException when the allowance is used up before all is written
     */
    public static byte[] write(Plan plan, Allowance allowance) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            write(plan, allowance, text);
        } catch (IOException e) {
            throw new IllegalStateException("memory takes what is written to it", e);
        }
        return text.toByteArray();
    }

    /** The same of a plan of any size. */
    public static void write(Plan plan, Allowance allowance, OutputStream out) throws IOException {
        new PlanText(allowance, out).write(plan);
    }

    private void write(Plan plan) throws IOException {
        lines.add(plan.outcome().wireName() + ": " + plan.summary());
        if (!plan.problems().isEmpty()) {
            lines.add("");
            plan.problems().forEach(this::problem);
        }
        table(TargetTable.of(plan.targets(), allowance));
        table(rejections(plan.targets()));
        table(objects(plan.objects()));
        table(TenantReport.table(plan.tenants()));
        table(RenderedText.table(plan.rendered()));
        RenderedText.omissions(plan.rendered()).forEach(lines::add);
        table(SetText.table(plan.applied()));
        SetText.approvals(plan.applied()).forEach(lines::add);
        lines.moveTo(out);
        for (ObjectPlan object : plan.objects()) {
            diff(ObjectDiff.lines(object, allowance));
        }
        for (TenantPlan tenant : plan.tenants()) {
            for (TenantPlan.Difference object : tenant.objects()) {
                diff(TenantReport.diff(object, allowance));
            }
        }
        for (RenderedPlan rendered : plan.rendered()) {
            for (List<String> diff : RenderedDiff.all(rendered, allowance)) {
                diff(diff);
            }
        }
    }

    private void problem(PlanProblem found) {
        String where = found.document() == 0 ? "" : " (document " + found.document() + ", line " + found.line() + ")";
        lines.add(found.problem().severity().wireName() + "  " + found.object() + where);
        said(found.problem()).forEach(line -> lines.add("    " + line));
        if (!found.problem().approve().isEmpty()) {
            lines.add("    approve: " + found.problem().approve());
        }
    }

    private static List<String> said(Problem problem) {
        return problem.fix().isEmpty() ? problem.lines() : List.of(problem.statement(), "fix: " + problem.fix());
    }

    private void table(Table table) throws IOException {
        if (!table.isEmpty()) {
            lines.add("");
            table.writeTo(lines);
        }
        lines.moveTo(out);
    }

    private Table rejections(List<TargetPlan> targets) {
        Table table = new Table("TARGET", "REJECTED", "UNIQUE NAME", "BINDING", "RELEASE", "WHY");
        for (TargetPlan target : targets) {
            allowance.check();
            target.after().rejected().stream()
                    .filter(rejection -> !isSaidBefore(target, rejection))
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

    private static boolean isSaidBefore(TargetPlan target, Rejection now) {
        return target.before()
                .rejection(now.binding())
                .filter(was -> was.reason() == now.reason() && was.rule().equals(now.rule()))
                .isPresent();
    }

    private static Table objects(List<ObjectPlan> objects) {
        Table table = new Table("ACTION", "BY", "OBJECT");
        objects.forEach(object -> table.add(
                object.action().wireName(),
                object.origin().wireName(),
                object.id().toString()));
        return table;
    }

    private void diff(List<String> diff) throws IOException {
        if (!diff.isEmpty()) {
            lines.add("");
            diff.forEach(lines::add);
        }
        lines.moveTo(out);
    }
}
