package io.fleetgate.operator.rollout.tag;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.oci.Login;
import io.fleetgate.operator.oci.RegistryClient;
import io.fleetgate.operator.oci.RegistryException;
import io.fleetgate.operator.oci.RegistryTag;
import io.fleetgate.operator.oci.TagResponse;
import io.fleetgate.operator.rollout.StepWriter;
import io.fleetgate.operator.rollout.credentials.LookupFailedException;
import io.fleetgate.operator.rollout.credentials.RegistrySecrets;
import io.fleetgate.operator.rollout.credentials.UnusableCredentialsException;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.chart.BootstrapSuccession;
import io.fleetgate.rollout.reconcile.TagStep;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes tags. On success it removes the artifact's finalizer. On failure it reports the error in the artifact's
 * status and retries with backoff.
 */
public final class TagDeletion implements AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(1);

    /** A fallback: a waiting artifact is normally enqueued, but a paused queue drops the key. */
    private static final Duration FALLBACK_RETRY = Duration.ofSeconds(20);

    private final RegistryClient registries;
    private final UncachedReferenceCheck referenceCheck;
    private final RegistrySecrets secrets;
    private final TagMetrics metrics;
    private final Attempts attempts;
    private final TagBackoff backoff;

    /**
     * Creates the deleter. The caller closes both clients.
     *
     * @param reader reads Secrets and RenderBindings
     * @param enqueue called with an artifact when its registry request has a slot or a result
     */
    public TagDeletion(
            KubernetesClient reader, RegistryClient registries, Consumer<ObjectId> enqueue, MeterRegistry registry) {
        this(reader, registries, enqueue, registry, new TagBackoff());
    }

    TagDeletion(
            KubernetesClient reader,
            RegistryClient registries,
            Consumer<ObjectId> enqueue,
            MeterRegistry registry,
            TagBackoff backoff) {
        ApiServer server = new ApiServer(reader);
        this.registries = registries;
        this.referenceCheck = new UncachedReferenceCheck(new ClaimReader(server)::claims);
        this.secrets = new RegistrySecrets(server);
        this.metrics = new TagMetrics(registry);
        this.backoff = backoff;
        this.attempts = new Attempts(
                this::attempt, artifact -> enqueue.accept(new ObjectId(SolarKinds.RENDER_ARTIFACT, artifact)));
    }

    /** Starts or continues a step. Does not wait for the registry. */
    public Outcome perform(TagStep step, StepWriter writer) throws InterruptedException {
        if (attempts.isBeingDeleted(step.object().metadata().uid())) {
            return new Outcome.Postponed("the registry has not responded yet", FALLBACK_RETRY);
        }
        Attempt attempt = Attempt.of(step);
        Duration wait = attempts.hasResult(attempt) ? Duration.ZERO : backoff.left(attempt);
        if (wait.isPositive()) {
            return new Outcome.Postponed("backing off after a failure", wait);
        }
        Optional<Result> result = attempts.join(attempt);
        if (result.isEmpty()) {
            return new Outcome.Postponed("the registry has not responded yet", FALLBACK_RETRY);
        }
        return switch (result.get()) {
            case Result.Asked(TagResponse answer) -> {
                metrics.count(attempt.purpose(), answer);
                yield finish(step, attempt, answer, writer);
            }
            case Result.Claimed(ObjectKey binding) ->
                new Outcome.Postponed("RenderBinding " + binding + " still references the chart", SOON);
            case Result.Undecided(String why, Duration retryAfter) ->
                new Outcome.Postponed(why, backoff.failed(attempt, retryAfter));
        };
    }

    /** Cancels the running attempts. */
    @Override
    public void close() {
        attempts.close();
    }

    private Outcome finish(TagStep step, Attempt attempt, TagResponse answer, StepWriter writer)
            throws InterruptedException {
        return switch (answer) {
            case TagResponse.Deleted _, TagResponse.Absent _ -> {
                backoff.succeeded(attempt);
                yield gone(step, writer);
            }
            case TagResponse.Present _ -> {
                backoff.succeeded(attempt);
                yield writer.write(step.whenDone());
            }
            case TagResponse.Failed(TagResponse.Fault fault, String message) -> {
                Optional<Step.SetStatus> report = step.whenFailed(reason(fault), message);
                if (report.isPresent()) {
                    Outcome _ = writer.write(report.get());
                }
                yield new Outcome.Postponed(message, backoff.failed(attempt, Duration.ZERO));
            }
            case TagResponse.Stopped _ -> new Outcome.NotLeading();
        };
    }

    /** Writes the final step last. After a crash in between, the next reconcile finds the tag missing again. */
    private static Outcome gone(TagStep step, StepWriter writer) throws InterruptedException {
        for (Step.Delete delete : step.whenGone()) {
            Outcome outcome = writer.write(delete);
            if (!(outcome instanceof Outcome.Deleted
                    || outcome instanceof Outcome.Written
                    || outcome instanceof Outcome.Gone)) {
                return outcome;
            }
        }
        return writer.write(step.whenDone());
    }

    private Result attempt(Attempt attempt) throws InterruptedException {
        try {
            return switch (attempt.purpose()) {
                case CHECK -> new Result.Asked(registries.head(attempt.tag(), login(attempt)));
                case DELETE -> {
                    Optional<ObjectKey> claim = referenceCheck.claim(attempt.artifact());
                    yield claim.isPresent()
                            ? new Result.Claimed(claim.get())
                            : new Result.Asked(delete(attempt, login(attempt)));
                }
            };
        } catch (UnusableCredentialsException e) {
            return new Result.Asked(
                    attempt.purpose() == Attempt.Purpose.CHECK ? new TagResponse.Present() : e.answer());
        } catch (LookupFailedException e) {
            return new Result.Undecided(String.valueOf(e.getMessage()), e.retryAfter());
        }
    }

    private TagResponse delete(Attempt attempt, Optional<Login> login) throws InterruptedException {
        RegistryTag tag = attempt.tag();
        try {
            List<String> siblings = attempt.isOfBootstrap() ? registries.siblings(tag, login) : List.of();
            for (String older : BootstrapSuccession.predecessors(tag.name(), siblings)) {
                TagResponse answer = registries.delete(tag.named(older), login);
                if (!(answer instanceof TagResponse.Deleted || answer instanceof TagResponse.Absent)) {
                    return answer;
                }
            }
        } catch (RegistryException failure) {
            return failure.answer();
        }
        return registries.delete(tag, login);
    }

    private Optional<Login> login(Attempt attempt)
            throws UnusableCredentialsException, LookupFailedException, InterruptedException {
        return secrets.login(attempt.secret(), attempt.tag().host());
    }

    private static ConditionReason reason(TagResponse.Fault fault) {
        return switch (fault) {
            case CREDENTIALS -> ConditionReason.AUTH_FAILED;
            case REGISTRY -> ConditionReason.DELETE_FAILED;
        };
    }
}
