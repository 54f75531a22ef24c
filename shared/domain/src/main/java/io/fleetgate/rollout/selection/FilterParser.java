package io.fleetgate.rollout.selection;

import static io.fleetgate.core.text.PrintableText.quoted;

import io.fleetgate.api.solar.LabelSelector;
import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.StagedRollout;
import io.fleetgate.api.solar.VersionRange;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.selector.LabelSyntax;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.Selector;
import io.fleetgate.core.selector.SelectorParser;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.PrintableText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates the selector, version ranges and stages of a Profile, and reports every error with its path. */
public final class FilterParser {
    private static final int MAX_RANGES = 8;
    private static final int MAX_STAGES = 20;
    private static final String RANGES = "spec.targetVersions";
    private static final String STAGES = "spec.rollout.stages";

    private final List<Problem> problems = new ArrayList<>();

    private FilterParser() {}

    public static ParsedFilter parse(ProfileSpec spec) {
        FilterParser parser = new FilterParser();
        Selector selector = parser.selector(spec.targetSelector(), "spec.targetSelector");
        List<TargetFilter.Range> ranges = parser.ranges(spec.targetVersions());
        List<TargetFilter.Stage> stages = parser.stages(spec.rollout());
        return parser.problems.isEmpty()
                ? new TargetFilter(selector, ranges, stages)
                : new ParsedFilter.Invalid(List.copyOf(parser.problems));
    }

    /** The errors in {@code spec.targetVersions} and {@code spec.rollout} only. */
    public static List<Problem> rolloutProblems(ProfileSpec spec) {
        FilterParser parser = new FilterParser();
        var _ = parser.ranges(spec.targetVersions());
        var _ = parser.stages(spec.rollout());
        return List.copyOf(parser.problems);
    }

    private Selector selector(@Nullable LabelSelector written, String path) {
        return switch (written == null ? Selector.EVERYTHING : SelectorParser.parse(written, path)) {
            case Selector valid -> valid;
            case ParsedSelector.Invalid(List<Problem> found) -> {
                problems.addAll(found);
                yield Selector.EVERYTHING;
            }
        };
    }

    private List<TargetFilter.Range> ranges(List<VersionRange> written) {
        if (written.size() > MAX_RANGES) {
            error(RANGES, Reason.TOO_LARGE, "has " + written.size() + " ranges", "use at most " + MAX_RANGES);
            return List.of();
        }
        List<TargetFilter.Range> ranges = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (VersionRange range : written) {
            String path = RANGES + "[" + ranges.size() + "]";
            if (range.key().isEmpty()) {
                error(path + ".key", Reason.REQUIRED, "must be set", "name the Target label that holds the version");
            } else if (!LabelSyntax.isKey(range.key())) {
                error(
                        path + ".key",
                        Reason.INVALID,
                        quoted(range.key()) + " is not a valid label key",
                        LabelSyntax.KEY_RULE);
            } else if (!keys.add(range.key())) {
                error(
                        path + ".key",
                        Reason.DUPLICATE,
                        quoted(range.key()) + " already has a range",
                        "put atLeast and below in one entry");
            }
            ranges.add(range(range, path));
        }
        return ranges;
    }

    private TargetFilter.Range range(VersionRange written, String path) {
        LabelVersion atLeast = bound(written.atLeast(), path + ".atLeast").orElse(LabelVersion.LOWEST);
        LabelVersion below = bound(written.below(), path + ".below").orElse(LabelVersion.UNBOUNDED);
        if (written.atLeast().isEmpty() && written.below().isEmpty()) {
            error(path, Reason.REQUIRED, "has no bound", "set atLeast, below or both");
        } else if (atLeast.compareTo(below) >= 0) {
            error(
                    path + ".below",
                    Reason.CONTRADICTION,
                    "the range is empty, because no version is below " + written.below()
                            + (written.atLeast().isEmpty() ? "" : " and at least " + written.atLeast()),
                    "set below to the first version that must not match");
        }
        return new TargetFilter.Range(written, atLeast, below);
    }

    private Optional<LabelVersion> bound(String text, String path) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<LabelVersion> bound = LabelVersion.ofBound(text);
        if (bound.isEmpty()) {
            error(
                    path,
                    Reason.INVALID,
                    quoted(text) + " is not a version",
                    "write up to three numbers without an operator or suffix, such as \"1.34\" or \"1.33.4\"");
        }
        return bound;
    }

    private List<TargetFilter.Stage> stages(@Nullable StagedRollout rollout) {
        if (rollout == null) {
            return List.of();
        }
        List<String> names =
                rollout.stages().stream().map(StagedRollout.Stage::name).toList();
        if (names.isEmpty()) {
            error(
                    STAGES,
                    Reason.REQUIRED,
                    "has no stage",
                    "list the stages, or remove spec.rollout to bind all Targets at once");
            return List.of();
        }
        if (names.size() > MAX_STAGES) {
            error(STAGES, Reason.TOO_LARGE, "has " + names.size() + " stages", "use at most " + MAX_STAGES);
            return List.of();
        }
        int through = through(rollout.through(), names);
        List<TargetFilter.Stage> stages = new ArrayList<>();
        for (StagedRollout.Stage stage : rollout.stages()) {
            int index = stages.size();
            String path = STAGES + "[" + index + "]";
            checkName(names, index, path + ".name");
            if (index < names.size() - 1 && selectsAll(stage)) {
                error(
                        path + ".selector",
                        Reason.REQUIRED,
                        "selects every remaining Target, so the later stages would be empty",
                        "add a selector, or make this the last stage");
            }
            stages.add(new TargetFilter.Stage(
                    stage.name(), selector(stage.selector(), path + ".selector"), index <= through));
        }
        return stages;
    }

    private static boolean selectsAll(StagedRollout.Stage stage) {
        LabelSelector selector = stage.selector();
        return selector == null
                || (selector.matchLabels().isEmpty()
                        && selector.matchExpressions().isEmpty());
    }

    /** The index of the last stage that is reached; negative if there is none. */
    private int through(String through, List<String> names) {
        if (through.isEmpty()) {
            return -1;
        }
        if (!names.contains(through)) {
            error(
                    "spec.rollout.through",
                    Reason.INVALID,
                    quoted(through) + " is not a stage",
                    "use one of " + names.stream().map(PrintableText::plain).collect(Collectors.joining(", "))
                            + ", or remove the field to bind no stage");
        }
        return names.indexOf(through);
    }

    private void checkName(List<String> names, int index, String path) {
        String name = names.get(index);
        if (name.isEmpty()) {
            error(path, Reason.REQUIRED, "must be set", "name the stage, such as canary");
        } else if (!DnsLabel.isValid(name)) {
            error(
                    path,
                    Reason.INVALID,
                    quoted(name) + " is not a DNS label",
                    "use at most 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit");
        } else if (names.indexOf(name) < index) {
            error(
                    path,
                    Reason.DUPLICATE,
                    quoted(name) + " is also the name of " + STAGES + "[" + names.indexOf(name) + "]",
                    "give each stage its own name");
        }
    }

    private void error(String path, Reason reason, String message, String fix) {
        problems.add(Problem.error(path, reason, message, fix));
    }
}
