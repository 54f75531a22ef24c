package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs every write with its object, step and outcome, then notifies another observer. */
public record StepLog(StepObserver next) implements StepObserver {
    private static final Logger LOG = LoggerFactory.getLogger(StepLog.class);

    @Override
    public void performed(Step step, Outcome outcome, Snapshot decidedOn) {
        LOG.atLevel(level(outcome))
                .addKeyValue("object", step.id())
                .addKeyValue("step", step.getClass().getSimpleName())
                .addKeyValue("outcome", describe(outcome))
                .log("write");
        next.performed(step, outcome, decidedOn);
    }

    private static Level level(Outcome outcome) {
        if (outcome instanceof Outcome.Postponed) {
            return Level.DEBUG; // any error is reported in the object's status
        }
        return switch (WriteDisposition.of(outcome)) {
            case CONTINUE -> Level.DEBUG;
            case BACKOFF, STOP -> Level.INFO;
            case LONG_BACKOFF -> Level.WARN;
        };
    }

    /** Omits the stored document. */
    private static String describe(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Written _ -> "Written";
            case Outcome.Replaced _ -> "Replaced";
            case Outcome.Contended(var contenders, var then) ->
                "Contended by " + contenders + ", then " + describe(then);
            default -> outcome.toString();
        };
    }
}
