package io.fleetgate.tenancy.provision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.condition.ConditionState;
import io.fleetgate.object.FleetObject;
import io.fleetgate.reconcile.Step;
import io.fleetgate.settlement.form.StatusDocument;
import io.fleetgate.tenancy.claim.Claim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What becomes of one claim.
 *
 * @param isHeld whether it is to have the finalizer
 */
public record Ruling(Claim claim, ClaimState state, boolean isHeld) {

    private static final String CONDITION = "Provisioned";

    /** All finalizers that the tenant is to have, those of others included. */
    public List<String> finalizers() {
        Stream<String> stored = claim.tenant().metadata().finalizers().stream();
        return (isHeld
                        ? Stream.concat(stored, Stream.of(OpenBaoKinds.TENANT_FINALIZER))
                                .distinct()
                        : stored.filter(name -> !name.equals(OpenBaoKinds.TENANT_FINALIZER)))
                .toList();
    }

    /** Whether the stored status says that the spec, as it is now, was provisioned. */
    public boolean wasProvisioned() {
        JsonNode condition = storedCondition(claim.tenant());
        return condition.path("status").asText().equals("True")
                && condition.path("observedGeneration").asLong()
                        == claim.tenant().metadata().generation();
    }

    /**
     * The write that says it in the status; empty where that does already.
     *
     * @param stored the tenant as it is stored by now
     */
    public Optional<Step.SetStatus> report(FleetObject<?> stored) {
        ConditionState condition = new ConditionState(
                CONDITION,
                state.isProvisioned() ? ConditionState.Status.TRUE : ConditionState.Status.FALSE,
                state.cause().wireName(),
                state.message());
        ObjectNode status = JsonNodeFactory.instance.objectNode().put("provisioned", state.isProvisioned());
        if (!state.isProvisioned()) {
            status.put("lastError", condition.message());
        }
        if (isHeld && (claim.isAuthorized() || claim.hasLapsed())) {
            status.put("provisionedNamespace", claim.namespace());
        }
        Set<String> differing = new TreeSet<>(Set.of("provisioned", "lastError", "provisionedNamespace"));
        differing.removeIf(field -> status.path(field).equals(stored.status().path(field)));
        JsonNode written = StatusDocument.written(
                condition, storedCondition(stored), claim.tenant().metadata().generation());
        if (differing.isEmpty() && written.equals(storedCondition(stored))) {
            return Optional.empty();
        }
        status.putArray("conditions").add(written);
        differing.removeIf(status::has);
        return Optional.of(new Step.SetStatus(stored, status, differing));
    }

    private static JsonNode storedCondition(FleetObject<?> tenant) {
        return tenant.status()
                .path("conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(CONDITION))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
