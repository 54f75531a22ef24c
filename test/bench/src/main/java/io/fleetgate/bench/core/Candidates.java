package io.fleetgate.bench.core;

import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.SelectorParser;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Releases bound to one target. */
final class Candidates {

    private static final ReleaseContent CONTENT = new ReleaseContent(
            new ObjectKey("catalog", "app-1"),
            "app",
            "1.0.0",
            ReleaseContent.Chart.UNKNOWN,
            ReleaseSettings.NONE);

    private Candidates() {}

    /** Releases without anti-affinity rules, spread evenly over the unique names. */
    static List<Candidate> competing(int count, int uniqueNames) {
        return of(count, uniqueNames, i -> null);
    }

    /** Releases that each have their own unique name and a rule. */
    static List<Candidate> withAntiAffinity(int count, RuleShape shape) {
        return of(count, count, i -> SelectorParser.parse(shape.rule(i), "spec.antiAffinity"));
    }

    /** The label that no other candidate has. */
    static String app(int i) {
        return "app-" + i;
    }

    private static List<Candidate> of(int count, int uniqueNames, IntFunction<@Nullable ParsedSelector> rules) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Candidate(
                        new ObjectKey("fleet", "binding-" + i),
                        new ObjectKey("fleet", "release-" + i),
                        "app-" + i % uniqueNames,
                        i % 7,
                        Map.of("app", app(i), "tier", "platform"),
                        rules.apply(i),
                        CONTENT))
                .toList();
    }
}
