package io.fleetgate.core.rule.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.document.DocumentStream;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.document.Limits;
import io.fleetgate.core.problem.Reason;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Parses a rules file. It continues after an error, so that all errors are reported at once. */
final class RulesReader {
    private static final Limits LIMITS = new Limits(1 << 20, 10, 10, 20_000, 1_000, 1_000, 20);
    private static final String RULES = "rules";

    private final RulesProblems problems;
    private final Map<Rule, RuleModes> modes = new EnumMap<>(Rule.class);

    private BlastRadiusLimits blastRadius = BlastRadiusLimits.DEFAULT;

    private RulesReader(RulesProblems problems) {
        this.problems = problems;
    }

    static RulesText read(byte[] text) {
        DocumentStream stream = Documents.readSettings(text, LIMITS);
        if (!stream.isComplete()) {
            return new RulesText.Invalid(stream.problems().stream()
                    .map(problem -> RulesProblems.sentence(problem.line(), problem.problem()))
                    .toList());
        }
        List<Document> documents = stream.documents();
        return switch (documents.size()) {
            case 0 -> new RulesText.Valid(RulePolicy.DEFAULT);
            case 1 -> read(documents.getFirst());
            default ->
                new RulesText.Invalid(List.of("line " + documents.get(1).line()
                        + ": only one YAML document is allowed; remove the second one"));
        };
    }

    private static RulesText read(Document document) {
        RulesProblems problems = new RulesProblems(document);
        RulesReader reader = new RulesReader(problems);
        document.json().properties().forEach(field -> reader.topLevel(field.getKey(), field.getValue()));
        List<String> sentences = problems.sentences();
        return sentences.isEmpty()
                ? new RulesText.Valid(new RulePolicy(reader.modes, reader.blastRadius))
                : new RulesText.Invalid(sentences);
    }

    private void topLevel(String name, JsonNode value) {
        if (!name.equals(RULES)) {
            problems.unknownKey(RulesProblems.below("", name), List.of(RULES));
        } else if (value.isObject()) {
            value.properties().forEach(field -> rule(field.getKey(), field.getValue()));
        } else if (!value.isNull()) {
            problems.add(
                    RULES, Reason.INVALID_TYPE, "must be a map", "write a line `rule: mode` below it for each rule");
        }
    }

    private void rule(String name, JsonNode value) {
        String path = RulesProblems.below(RULES, name);
        Rule.find(name)
                .ifPresentOrElse(
                        rule -> rule(rule, path, value),
                        () -> problems.add(
                                path,
                                Reason.UNKNOWN_FIELD,
                                "is not a known rule",
                                "correct the name; docs/reference/rules.md lists the rules"));
    }

    private void rule(Rule rule, String path, JsonNode value) {
        RuleModeReader reader = new RuleModeReader(rule, path, problems);
        modes.put(rule, reader.modes(value));
        if (rule == Rule.BLAST_RADIUS) {
            blastRadius = reader.limits(value);
        }
    }
}
