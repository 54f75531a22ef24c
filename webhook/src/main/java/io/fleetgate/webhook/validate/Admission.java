package io.fleetgate.webhook.validate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.admission.CanaryObject;
import io.fleetgate.admission.Verdict;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.webhook.http.Body;
import io.fleetgate.webhook.http.ClockDeadline;
import io.fleetgate.webhook.http.ResponseDeadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses an AdmissionReview and decides it within the request's deadline. The admission rules validate Fleetgate's own
 * kinds, and configs validate the resources that they watch. Requests for other resources are allowed.
 */
public final class Admission {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final Verdict ALLOWED = new Verdict.Allowed(List.of());

    /** The user that empties a terminating namespace when each controller has its own ServiceAccount. */
    private static final String NAMESPACE_CONTROLLER = "system:serviceaccount:kube-system:namespace-controller";

    /**
     * The user when all controllers share one identity. Only the namespace controller deletes collections; the garbage
     * collector names each object.
     */
    private static final String ALL_CONTROLLERS = "system:kube-controller-manager";

    /** Rendering stops this long before the deadline, so that the response arrives in time. */
    private static final long RESPONSE_NANOS = Duration.ofMillis(20).toNanos();

    private final KindCatalog kinds;
    private final Supplier<Snapshot> feed;
    private final ChangeValidator validator;
    private final Function<CallerTrust, ResourceValidator> configs;
    private final ReviewReader reader;
    private final Duration timeout;
    private final Duration impactTimeout;

    /**
     * Creates the decision logic of a webhook.
     *
     * @param kinds the kinds that the admission rules validate
     * @param feed the cached fleet
     * @param configs returns a validator for the current configs; called once per request
     * @param timeout the maximum time for one request
     * @param impactTimeout the maximum part of that time for computing the impact on targets
     */
    public Admission(
            KindCatalog kinds,
            Supplier<Snapshot> feed,
            ChangeValidator validator,
            Function<CallerTrust, ResourceValidator> configs,
            Duration timeout,
            Duration impactTimeout) {
        this.kinds = kinds;
        this.feed = feed;
        this.validator = validator;
        this.configs = configs;
        this.reader = new ReviewReader(groupKind -> kinds.find(groupKind).isPresent());
        this.timeout = timeout;
        this.impactTimeout = impactTimeout;
    }

    Duration timeout() {
        return timeout;
    }

    Verdict decide(Body body, CallerTrust caller, Exchange exchange) {
        ResourceValidator resources = configs.apply(caller);
        AdmissionRequest request = reader.read(body, resources::validates);
        exchange.read(request);
        if (!request.concernsObject()) {
            return ALLOWED;
        }
        if (request.operation() == Operation.CREATE && CanaryObject.isLease(request.groupKind(), request.name())) {
            return Verdict.of(List.of(Problem.invalid(
                    "metadata.name", "is reserved for Fleetgate's canary request", "use another name")));
        }
        Optional<Kind<?>> kind = kinds.find(request.groupKind());
        ResponseDeadline time = new ClockDeadline(exchange.deadlineNanos() - RESPONSE_NANOS);
        return kind.isPresent()
                ? validate(kind.get(), request, resources, impactDeadline(exchange), time)
                : validateWatched(request, resources, time);
    }

    /** At most half of the remaining time, so that a response without impact warnings still arrives. */
    private Deadline impactDeadline(Exchange exchange) {
        Duration half = exchange.timeLeft().dividedBy(2);
        return ClockDeadline.of(half.compareTo(impactTimeout) < 0 ? half : impactTimeout);
    }

    private Verdict validate(
            Kind<?> kind,
            AdmissionRequest request,
            ResourceValidator resources,
            Deadline impactDeadline,
            ResponseDeadline time) {
        Optional<Change> change = change(kind, request);
        Verdict verdict = change.isPresent()
                ? validator.validate(feed.get(), change.get(), impactDeadline)
                : new Verdict.Allowed(skipValidation(kind, request));
        if (change.isPresent() && verdict instanceof Verdict.Allowed && AdmissionRules.needsRendering(change.get())) {
            verdict = verdict.and(resources.validateConfig(change.get(), time));
        }
        return verdict.and(validateWatchedFleet(request, resources, time));
    }

    /**
     * If configs cannot decide, the fleet change is allowed with a warning, just as when their webhook is unreachable.
     */
    private static Verdict validateWatchedFleet(
            AdmissionRequest request, ResourceValidator resources, ResponseDeadline time) {
        try {
            return validateWatched(request, resources, time);
        } catch (UndecidableException e) {
            return new Verdict.Allowed(List.of(Problem.warning(
                    "", Reason.NOT_COMPUTED, "could not render configs with this change: " + e.getMessage(), e.fix())));
        }
    }

    private static Verdict validateWatched(
            AdmissionRequest request, ResourceValidator resources, ResponseDeadline time) {
        GroupVersionResource resource = request.resource();
        return resource == null
                        || !resources.validates(resource)
                        || isTerminating(request)
                        || isNamespaceCleanup(request)
                ? ALLOWED
                : resources.validate(RequestedChange.of(resource, request), time);
    }

    /** Any change to a terminating object is allowed, because its deletion was validated when it was requested. */
    private static boolean isTerminating(AdmissionRequest request) {
        ObjectNode object = request.object();
        return object != null && object.at("/metadata/deletionTimestamp").isTextual();
    }

    /** Namespace deletion cannot be undone, so a denial would only leave the namespace Terminating forever. */
    private static boolean isNamespaceCleanup(AdmissionRequest request) {
        return request.operation() == Operation.DELETE
                && (request.username().equals(NAMESPACE_CONTROLLER)
                        || (request.username().equals(ALL_CONTROLLERS)
                                && request.name().isEmpty()));
    }

    /** Empty if there is nothing to validate. */
    private static Optional<Change> change(Kind<?> kind, AdmissionRequest request) {
        return isServed(kind, request) && !isDeleteWithoutOldObject(request)
                ? Optional.of(RequestedChange.of(kind, request))
                : Optional.empty();
    }

    private static List<Problem> skipValidation(Kind<?> kind, AdmissionRequest request) {
        if (!isServed(kind, request)) {
            return List.of(notServed(kind, request));
        }
        LOG.atWarn()
                .addKeyValue("uid", request.uid())
                .addKeyValue("kind", kind.name())
                .addKeyValue("namespace", request.namespace())
                .addKeyValue("name", request.name())
                .log("allowed a delete without oldObject: there is nothing to validate");
        return List.of();
    }

    private static boolean isServed(Kind<?> kind, AdmissionRequest request) {
        return kind.version().equals(request.version());
    }

    private static boolean isDeleteWithoutOldObject(AdmissionRequest request) {
        return request.operation() == Operation.DELETE && request.oldObject() == null;
    }

    private static Problem notServed(Kind<?> kind, AdmissionRequest request) {
        return Problem.warning(
                "apiVersion",
                Reason.UNKNOWN_VERSION,
                "version " + request.version() + " of " + kind.name() + " is not validated",
                "use " + kind.apiVersion());
    }
}
