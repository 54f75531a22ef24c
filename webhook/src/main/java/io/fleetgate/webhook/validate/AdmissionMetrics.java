package io.fleetgate.webhook.validate;

import io.fleetgate.admission.Verdict;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.templates.validationtests.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts {@code /validate} responses. All meters are registered up front, so that a request needs no registry lookup.
 */
public final class AdmissionMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofNanos(250_000),
        Duration.ofMillis(1),
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(2)
    };

    private final Map<GroupKind, Map<Outcome, Counter>> counters = new HashMap<>();
    private final Map<Outcome, Counter> others;
    private final Timer durations;
    private final Map<String, Counter> denials;
    private final Map<String, Counter> warnings;

    /** The outcome of a request. */
    enum Outcome {
        ALLOWED,
        DENIED,
        /** HTTP 5xx: {@code failurePolicy} decides. */
        UNDECIDED,
        /** HTTP 4xx: the request is malformed. */
        REFUSED
    }

    /** Registers counters for the given kinds. All other kinds share the label {@code other}. */
    public AdmissionMetrics(MeterRegistry registry, Collection<Kind<?>> kinds) {
        kinds.forEach(kind -> counters.put(kind.groupKind(), outcomes(registry, kind.name())));
        this.denials = byRule(registry, "denied");
        this.warnings = byRule(registry, "warned");
        this.others = outcomes(registry, "other");
        this.durations = Timer.builder("fleetgate.admission.duration")
                .description("Time from receiving the request headers to sending the response.")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /**
     * Records a response.
     *
     * @param kind the kind of the object; null if none was read
     * @param nanos the time from receiving the request headers to the response
     */
    void answered(@Nullable GroupKind kind, Outcome outcome, long nanos) {
        Map<Outcome, Counter> ofKind = kind == null ? others : counters.getOrDefault(kind, others);
        Counter counter = ofKind.get(outcome);
        if (counter != null) {
            counter.increment();
        }
        durations.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records the verdict, for responses that have one. */
    void decided(Verdict verdict) {
        if (verdict instanceof Verdict.Denied denied) {
            count(denied.problems(), denials);
        }
        count(verdict.warnings(), warnings);
    }

    private static void count(List<Problem> problems, Map<String, Counter> byRule) {
        if (!problems.isEmpty()) {
            problems.stream()
                    .map(Problem::rule)
                    .distinct()
                    .map(byRule::get)
                    .filter(Objects::nonNull)
                    .forEach(Counter::increment);
        }
    }

    private static Map<String, Counter> byRule(MeterRegistry registry, String verdict) {
        return Stream.concat(Stream.of(Rule.values()).map(Rule::wireName), Stream.of(""))
                .collect(Collectors.toMap(
                        rule -> rule,
                        rule -> Counter.builder("fleetgate.admission.rule.requests")
                                .description("Admission requests that a rule denied or warned about.")
                                .tag("rule", rule.isEmpty() ? "other" : rule)
                                .tag("verdict", verdict)
                                .register(registry)));
    }

    private static Map<Outcome, Counter> outcomes(MeterRegistry registry, String kind) {
        Map<Outcome, Counter> counters = new EnumMap<>(Outcome.class);
        for (Outcome outcome : Outcome.values()) {
            counters.put(
                    outcome,
                    Counter.builder("fleetgate.admission.requests")
                            .description("Admission requests by kind and outcome.")
                            .tag("kind", kind)
                            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        return counters;
    }
}
