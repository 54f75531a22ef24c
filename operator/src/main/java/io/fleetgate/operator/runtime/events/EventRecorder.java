package io.fleetgate.operator.runtime.events;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.github.bucket4j.TimeMeter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records Events about writes without blocking the writer. A background thread sends the aggregated Events. Events are
 * dropped if there are too many or this replica is not the leader.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    private static final Duration WINDOW = Duration.ofSeconds(3);

    private final String instance;
    private final EventAggregator aggregator;
    private final EventRateLimiter rateLimiter;
    private final Counter dropped;
    private final RecordedEvents recorded = new RecordedEvents();
    private final Thread thread;
    private volatile Sender sender = _ -> new Outcome.NotLeading();

    /** Creates an Event on the API server. */
    @FunctionalInterface
    public interface Sender {
        Outcome send(Step.Create event) throws InterruptedException;
    }

    /**
     * Creates a recorder that collects Events until {@link #start} is called.
     *
     * @param instance the identity of this replica
     */
    public EventRecorder(String instance, MeterRegistry registry) {
        this(instance, registry, WINDOW);
    }

    EventRecorder(String instance, MeterRegistry registry, Duration window) {
        this.instance = instance;
        this.aggregator = new EventAggregator(window, System::nanoTime);
        this.rateLimiter = new EventRateLimiter(TimeMeter.SYSTEM_NANOTIME);
        this.dropped = Counter.builder("fleetgate.operator.events.dropped")
                .description("Events that were dropped or that the API server rejected.")
                .register(registry);
        this.thread = Thread.ofVirtual().name("events").unstarted(this::sendUntilClosed);
    }

    /** Starts sending the collected and all later Events. */
    public void start(Sender by) {
        sender = by;
        thread.start();
    }

    /** Records the Events of a write to a stored object. */
    public void performed(Step.OfStored step, Outcome outcome) {
        WriteEvents.of(step, outcome, EventSubject.of(step.object()), Stream::empty)
                .forEach(this::record);
    }

    /** Records that drift in an object of a tenant or config was repaired. Several repairs share one Event. */
    public void repaired(FleetObject<?> owner, String object) {
        record(new PendingEvent(
                EventSubject.of(owner),
                PendingEvent.Type.WARNING,
                "DriftRepaired",
                "Repair",
                "repaired drift in ",
                object));
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    public void record(PendingEvent event) {
        if (recorded.shouldRecord(event) && !aggregator.add(event)) {
            drop(event);
        }
    }

    private void drop(PendingEvent event) {
        recorded.forget(event);
        dropped.increment();
    }

    private boolean trySend(EventAggregator.Aggregate aggregate) throws InterruptedException {
        try {
            return rateLimiter.tryAcquire(aggregate.last().regarding())
                    && sender.send(EventDocument.create(aggregate, Instant.now(), instance)) instanceof Outcome.Written;
        } catch (RuntimeException e) {
            // A bug in one Event must not stop the sender thread.
            LOG.atError()
                    .addKeyValue("object", aggregate.last().regarding())
                    .setCause(e)
                    .log("failed to send an event");
            return false;
        }
    }

    private void sendUntilClosed() {
        try {
            while (true) {
                EventAggregator.Aggregate aggregate = aggregator.take();
                if (!trySend(aggregate)) {
                    drop(aggregate.last());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
