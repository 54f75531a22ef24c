package io.fleetgate.webhook.rules;

import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.rule.policy.RulesText;
import io.fleetgate.core.store.UndecidableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The rules last loaded from one source. A subclass polls the source on one thread; any thread may read. */
public class CurrentRules implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentRules.class);

    private final String origin;
    private final CountDownLatch known = new CountDownLatch(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile State state;

    private sealed interface State {

        /** No rules are loaded, so requests cannot be decided. */
        record Unknown(List<String> why) implements State {}

        /** The active rules. The notices explain why they differ from the source, if they do. */
        record Known(RulePolicy policy, AdmissionRules rules, List<String> notices) implements State {}
    }

    /**
     * Starts without rules.
     *
     * @param origin the name of the source, for messages
     */
    CurrentRules(String origin) {
        this.origin = origin;
        this.state = new State.Unknown(List.of(sentence("the rules are not loaded yet")));
    }

    /** Every rule in its default mode, without a source to poll. */
    public static CurrentRules defaults() {
        CurrentRules rules = new CurrentRules("defaults");
        rules.state = new State.Known(RulePolicy.DEFAULT, new AdmissionRules(RulePolicy.DEFAULT), List.of());
        rules.known.countDown();
        return rules;
    }

    /**
     * Returns the active rules.
     *
     * @throws UndecidableException until the rules are loaded
     */
    public AdmissionRules current() {
        return switch (state) {
            case State.Known loaded -> loaded.rules();
            case State.Unknown(List<String> why) -> throw UndecidableException.rulesNotKnown(why.getFirst());
        };
    }

    /** Why the rules are not loaded, one message each. Empty once they are. */
    public List<String> missing() {
        return state instanceof State.Unknown(List<String> why) ? why : List.of();
    }

    /** Why the active rules differ from the source, one message each. */
    public List<String> notices() {
        return state instanceof State.Known loaded ? loaded.notices() : List.of();
    }

    public void awaitLoaded() throws InterruptedException {
        known.await();
    }

    @Override
    public void close() {
        closed.countDown();
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Waits for the interval and reads the source, until it is closed. */
    void poll(Duration interval, Runnable read) {
        try {
            while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                read.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Loads a new version. If it is invalid, the previous rules stay in effect. */
    void take(byte[] text) {
        switch (RulesText.read(text)) {
            case RulesText.Valid(RulePolicy policy) -> activate(policy, List.of());
            case RulesText.Invalid(List<String> problems) -> refuse(problems);
        }
    }

    void useDefaults(String why) {
        activate(RulePolicy.DEFAULT, List.of(sentence(why + "; the default rules apply")));
    }

    /** Keeps the current rules and records the problems. Unchanged problems are not logged again. */
    void refuse(List<String> problems) {
        List<String> sentences = problems.stream().map(this::sentence).toList();
        State before = state;
        state = switch (before) {
            case State.Unknown _ -> new State.Unknown(sentences);
            case State.Known(RulePolicy policy, AdmissionRules rules, List<String> _) ->
                new State.Known(policy, rules, kept(sentences));
        };
        if (!state.equals(before)) {
            LOG.atWarn()
                    .addKeyValue("origin", origin)
                    .addKeyValue("problems", problems)
                    .log("failed to load the rules");
        }
    }

    /** Prefixes a message with the source. */
    String sentence(String text) {
        return origin + ": " + text;
    }

    private void activate(RulePolicy policy, List<String> notices) {
        if (state instanceof State.Known(RulePolicy active, AdmissionRules _, List<String> reported)
                && active.equals(policy)
                && reported.equals(notices)) {
            return;
        }
        state = new State.Known(policy, new AdmissionRules(policy), notices);
        known.countDown();
        LOG.atLevel(notices.isEmpty() ? Level.INFO : Level.WARN)
                .addKeyValue("origin", origin)
                .addKeyValue("notices", notices)
                .log("rules loaded");
    }

    private static List<String> kept(List<String> sentences) {
        return Stream.concat(sentences.stream(), Stream.of("the previous rules stay in effect"))
                .toList();
    }
}
