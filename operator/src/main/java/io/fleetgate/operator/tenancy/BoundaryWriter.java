package io.fleetgate.operator.tenancy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.provision.BoundaryStep;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Writes a tenant's boundary objects while impersonating the delegate. Namespace labels are written without
 * impersonation. Each response is stored in the cache before the next step.
 */
final class BoundaryWriter {

    private final WriteGateway gateway;
    private final FleetStore store;
    private final ApiServer server;
    private final String delegate;
    private final RepeatLimiter<ObjectId> repeatLimiter = new RepeatLimiter<>();

    BoundaryWriter(WriteGateway gateway, FleetStore store, ApiServer server, String delegate) {
        this.gateway = gateway;
        this.store = store;
        this.server = server;
        this.delegate = delegate;
    }

    /** Returns the error, or empty on success. */
    Optional<ProvisionError> perform(BoundaryStep step) throws InterruptedException {
        return switch (step) {
            case BoundaryStep.Replace replace -> replace(replace);
            case BoundaryStep.Put put -> write(put.write());
            case BoundaryStep.Delete delete -> delete(delete.stored());
            case BoundaryStep.ConfirmAbsent(ObjectId id) -> confirmAbsent(id);
        };
    }

    /** Deletes a quota only after a dry-run create shows that its replacement is valid. */
    private Optional<ProvisionError> replace(BoundaryStep.Replace step) throws InterruptedException {
        if (step.piece().isCeiling()) {
            Outcome tried = send(step.dryRun());
            boolean isBlockedByOldQuota = tried instanceof Outcome.Refused refused
                    && refused.message()
                            .contains("exceeded quota: " + step.piece().objectName() + ",");
            if (!isBlockedByOldQuota && !tried.equals(new Outcome.Conflict(Outcome.Conflict.Why.EXISTS))) {
                return ProvisionError.of(step.id(), tried).or(() -> Optional.of(ProvisionError.STALE));
            }
        }
        Optional<ProvisionError> stillThere = delete(step.stored());
        return stillThere.isPresent() ? stillThere : write(step.write());
    }

    private Optional<ProvisionError> delete(FleetObject<?> stored) throws InterruptedException {
        Outcome outcome =
                send(ObjectWrite.delete(ObjectId.of(stored), stored.metadata().uid()));
        if (outcome instanceof Outcome.Deleted || outcome instanceof Outcome.Gone) {
            store.observeGone(stored);
            return Optional.empty();
        }
        return ProvisionError.of(ObjectId.of(stored), outcome).or(() -> Optional.of(ProvisionError.STALE));
    }

    /** Rate-limits a write that another client keeps reverting. */
    private Optional<ProvisionError> write(ObjectWrite write) throws InterruptedException {
        ObjectId id = write.id();
        Duration pause = repeatLimiter.tryOnce(id, write.body().hashCode());
        if (pause.isPositive()) {
            return Optional.of(new ProvisionError(Optional.empty(), pause));
        }
        Outcome outcome = send(write);
        if (outcome instanceof Outcome.Written(ObjectNode stored)) {
            store.observe(id.kind(), stored);
        }
        return ProvisionError.of(id, outcome);
    }

    private Outcome send(ObjectWrite write) throws InterruptedException {
        return gateway.performAs(write.id().kind().equals(TenancyKinds.NAMESPACE) ? "" : delegate, write);
    }

    private Optional<ProvisionError> confirmAbsent(ObjectId id) {
        String path = ServedKind.namespaced(id.kind()).path(id.key().namespace());
        try {
            JsonNode items = server.read(new Location(path, "", id.key().name()).request("&limit=1"))
                    .path("items");
            return items.isArray() && items.isEmpty() ? Optional.empty() : Optional.of(ProvisionError.STALE);
        } catch (IOException e) {
            return Optional.of(ProvisionError.failed(
                    "the cleanup is paused, because " + id.kind().plural() + " cannot be listed: " + e.getMessage()));
        }
    }
}
