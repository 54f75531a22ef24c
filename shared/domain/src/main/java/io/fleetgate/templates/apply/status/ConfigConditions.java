package io.fleetgate.templates.apply.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.condition.Readiness;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.apply.decision.PrunePlan;
import io.fleetgate.templates.apply.live.Sweep;
import io.fleetgate.templates.redaction.Redaction;
import java.util.List;
import java.util.Optional;

/** Builds the conditions of a config. Their types and reasons are API. */
record ConfigConditions(FleetObject<?> config, Redaction redaction) {
    private static final String APPLIED = "Applied";
    private static final String STATUS_PATCHED = "StatusPatched";
    private static final String PRUNED = "Pruned";
    private static final String RECOVERED = "InventoryRecovered";
    private static final String FORBIDDEN = "Forbidden";

    ArrayNode of(ApplyResult result, List<MissingPermission> missing) {
        ArrayNode conditions = JsonNodeFactory.instance.arrayNode();
        List<ConditionState> states = states(result);
        states.forEach(state -> conditions.add(json(state)));
        Optional<Sweep> recovery = result instanceof ApplyResult.Done done ? done.recovery() : Optional.empty();
        recovery.<JsonNode>map(sweep -> json(recovered(sweep)))
                .or(() -> stored(RECOVERED))
                .ifPresent(conditions::add);
        forbidden(missing).map(this::json).ifPresent(conditions::add);
        return conditions.add(json(Readiness.of(states)));
    }

    private List<ConditionState> states(ApplyResult result) {
        return switch (result) {
            case ApplyResult.Invalid(List<String> errors) -> nothingDone("Invalid", errors.getFirst());
            case ApplyResult.Undecided(String why) -> nothingDone(Cause.UNKNOWN.wireName(), why);
            case ApplyResult.Done done ->
                List.of(
                        state(APPLIED, done.applies()),
                        state(STATUS_PATCHED, done.statuses()),
                        done.approval() instanceof PrunePlan.Approval.Missing missing
                                ? fails(
                                        PRUNED,
                                        Cause.APPROVAL_REQUIRED.wireName(),
                                        missing.why() + "; to approve: " + missing.command())
                                : state(PRUNED, done.prunes()));
        };
    }

    /** Absent if the config has never lacked a permission. */
    private Optional<ConditionState> forbidden(List<MissingPermission> missing) {
        List<String> lines = missing.stream()
                .map(MissingPermission::valuesLine)
                .distinct()
                .sorted()
                .toList();
        return lines.isEmpty()
                ? stored(FORBIDDEN).map(_ -> fails(FORBIDDEN, "Permitted", ""))
                : Optional.of(new ConditionState(
                        FORBIDDEN,
                        ConditionState.Status.TRUE,
                        FORBIDDEN,
                        redaction.text("the operator lacks an RBAC permission; add this to the Helm values: "
                                + FirstFew.of(lines))));
    }

    private List<ConditionState> nothingDone(String reason, String why) {
        return List.of(
                fails(APPLIED, reason, why),
                fails(
                        STATUS_PATCHED,
                        Cause.WITHHELD.wireName(),
                        "status patches are skipped because the objects cannot be applied"),
                fails(PRUNED, Cause.WITHHELD.wireName(), "pruning is skipped because the objects cannot be applied"));
    }

    private ConditionState state(String type, List<ApplyError> errors) {
        if (errors.isEmpty()) {
            return new ConditionState(type, ConditionState.Status.TRUE, type, "");
        }
        ApplyError first = ApplyResult.Done.causesFirst(errors).getFirst();
        return fails(
                type,
                first.cause().wireName(),
                (errors.size() == 1 ? "" : "the first of " + errors.size() + ": ") + first.sentence());
    }

    private ConditionState recovered(Sweep sweep) {
        String what = "the inventory was lost or edited, so the cluster was searched for this config's objects";
        if (!sweep.isFinal()) {
            return fails(RECOVERED, "Pending", what + "; still waiting for " + FirstFew.of(sweep.failed()));
        }
        return sweep.hidden().isEmpty()
                ? new ConditionState(RECOVERED, ConditionState.Status.TRUE, "Complete", what)
                : new ConditionState(
                        RECOVERED,
                        ConditionState.Status.TRUE,
                        "Partial",
                        what + ", except for resources that cannot be listed: " + FirstFew.of(sweep.hidden()));
    }

    private ConditionState fails(String type, String reason, String message) {
        return new ConditionState(type, ConditionState.Status.FALSE, reason, redaction.text(message));
    }

    private ObjectNode json(ConditionState state) {
        ObjectNode condition = JsonNodeFactory.instance
                .objectNode()
                .put("type", state.type())
                .put("status", state.status().wireName())
                .put("reason", state.reason())
                .put("message", state.message())
                .put("observedGeneration", config.metadata().generation());
        stored(state.type())
                .filter(before -> isUnchanged(state, before))
                .ifPresent(before -> condition.set("lastTransitionTime", before.path("lastTransitionTime")));
        return condition;
    }

    /** Each new prune that awaits approval counts as a transition, so that it emits one Event. */
    private static boolean isUnchanged(ConditionState state, JsonNode before) {
        return before.has("lastTransitionTime")
                && before.path("reason").asText().equals(state.reason())
                && (!state.reason().equals(Cause.APPROVAL_REQUIRED.wireName())
                        || before.path("message").asText().equals(state.message()));
    }

    private Optional<JsonNode> stored(String type) {
        return config.status()
                .path("conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst();
    }
}
