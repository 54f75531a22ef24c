package io.fleetgate.operator.tenancy;

import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.openbao.OpenBaoTenantSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.tenancy.provision.ClaimDecision;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes the finalizers and status of tenants, without impersonation. Each method returns its error, or empty on
 * success.
 */
record ClaimWriter(WriteGateway gateway, Supplier<Snapshot> store, EventRecorder events) {

    /** Fails if the tenant has changed since the decision. */
    Optional<ProvisionError> setFinalizers(ClaimDecision decision) throws InterruptedException {
        Step.Write step = new Step.SetFinalizers(decision.claim().tenant(), decision.finalizers());
        return decision.isHeld() == decision.claim().hasFinalizer()
                ? Optional.empty()
                : ProvisionError.of(step.id(), gateway.perform(step));
    }

    /** Removes the finalizer if it is no longer needed, then writes the status if the tenant still exists. */
    Optional<ProvisionError> conclude(ClaimDecision decision) throws InterruptedException {
        Optional<ProvisionError> stillHeld =
                decision.isHeld() || stored(decision).isEmpty() ? Optional.empty() : setFinalizers(decision);
        return stillHeld.isPresent() ? stillHeld : report(decision);
    }

    /** Writes the status. Successful provisioning is the expected result and gets no Event. */
    Optional<ProvisionError> report(ClaimDecision decision) throws InterruptedException {
        Optional<Step.SetStatus> step = stored(decision)
                .flatMap(tenant -> decision.report(tenant)
                        .map(update -> new Step.SetStatus(tenant, update.status(), update.removed())));
        if (step.isEmpty()) {
            return Optional.empty();
        }
        Outcome outcome = gateway.perform(step.get());
        if (!decision.state().isProvisioned() || outcome instanceof Outcome.Refused) {
            events.performed(step.get(), outcome);
        }
        return ProvisionError.of(step.get().id(), outcome);
    }

    /** The cached tenant, if it still has the same UID. */
    private Optional<FleetObject<OpenBaoTenantSpec>> stored(ClaimDecision decision) {
        return store.get()
                .requiring(Part.NOTHING)
                .find(OpenBaoKinds.TENANT, decision.claim().key())
                .filter(stored -> stored.metadata()
                        .uid()
                        .equals(decision.claim().tenant().metadata().uid()));
    }
}
