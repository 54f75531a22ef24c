package io.fleetgate.report;

import io.fleetgate.plan.Plan;
import io.fleetgate.store.Allowance;
import io.fleetgate.text.PrintableText;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * A plan as a comment on a pull request: what is wrong and what targets run is open, the rest folded. Whatever objects say is code, so
 * that it can neither link nor mention. It is cut to what GitHub takes.
 */
final class PlanMarkdown {
    private static final int LONGEST = 60_000;
    private static final int MOST_ROWS = 50;
    private static final int LONGEST_CELL = 600;
    private static final Pattern TICKS = Pattern.compile("`+");

    private final StringBuilder text = new StringBuilder();

    private PlanMarkdown() {}

    static String of(Plan plan, Allowance time) {
        PlanMarkdown markdown = new PlanMarkdown();
        markdown.text.append("### Fleetgate: ").append(plan.headline()).append('\n');
        markdown.table(problems(plan));
        markdown.table(TargetTable.of(plan.targets(), time));
        markdown.table(TenantReport.table(plan.tenants()));
        markdown.table(SetText.table(plan.applied()));
        markdown.blocks(
                "text",
                SetText.approvals(plan.applied())
                        .filter(line -> !line.isEmpty())
                        .gather(Gatherers.windowFixed(2))
                        .iterator());
        markdown.text.append("\n<details><summary>Rejected bindings, objects and diffs</summary>\n");
        Stream.of(
                        PlanText.rejections(plan.targets(), time),
                        PlanText.objects(plan.objects()),
                        RenderedText.table(plan.rendered()))
                .forEach(markdown::table);
        markdown.blocks("diff", PlanText.diffs(plan, time));
        return markdown.text + "\n</details>\n";
    }

    private static Table problems(Plan plan) {
        Table table = new Table("SEVERITY", "OBJECT", "WHERE", "PROBLEM");
        plan.problems()
                .forEach(found -> table.add(
                        found.problem().severity().wireName(),
                        found.object().toString(),
                        found.place(),
                        found.problem().sentence()));
        return table;
    }

    private void table(Table table) {
        if (table.isEmpty()) {
            return;
        }
        List<String> heading = table.rows().getFirst();
        text.append("\n| ")
                .append(String.join(" | ", heading).toLowerCase(Locale.ROOT))
                .append(" |\n|")
                .repeat("---|", heading.size())
                .append('\n');
        int next = 1;
        while (next < table.rows().size()
                && next <= MOST_ROWS
                && add(table.rows().get(next).stream()
                        .map(PlanMarkdown::cell)
                        .collect(Collectors.joining(" | ", "| ", " |\n")))) {
            next++;
        }
        if (next < table.rows().size()) {
            text.append("\n… and ").append(table.rows().size() - next).append(" more.\n");
        }
    }

    private void blocks(String language, Iterator<List<String>> blocks) {
        while (blocks.hasNext()) {
            String block = blocks.next().stream().map(PrintableText::onOneLine).collect(Collectors.joining("\n"));
            String fence = "``" + ticks(block);
            if (!add("\n" + fence + language + "\n" + block + "\n" + fence + "\n")) {
                text.append("\n… the rest is too long for a comment; the text form has it.\n");
                return;
            }
        }
    }

    private boolean add(String part) {
        boolean fits = text.length() + part.length() <= LONGEST;
        text.append(fits ? part : "");
        return fits;
    }

    /** Renderers disagree on whether a backslash before an escaped bar ends the cell. */
    private static String cell(String content) {
        String said = PrintableText.onOneLine(
                        content.length() > LONGEST_CELL ? content.substring(0, LONGEST_CELL) + "…" : content)
                .replace("\\|", "\\ |")
                .replace("|", "\\|");
        String room = said.contains("`") ? " " : "";
        return said.matches("[a-zA-Z -]*") ? said : ticks(said) + room + said + room + ticks(said);
    }

    /** More of them than are in a row anywhere in a text. */
    private static String ticks(String content) {
        return "`"
                .repeat(TICKS.matcher(content)
                                .results()
                                .mapToInt(run -> run.group().length())
                                .max()
                                .orElse(0)
                        + 1);
    }
}
