package io.fleetgate.templates.apply.decision;

import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.ApplyMetadata;
import io.fleetgate.templates.apply.DesiredObject;
import io.fleetgate.templates.apply.FieldConflict;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.OwnershipMode;
import io.fleetgate.templates.apply.PrunePolicy;
import io.fleetgate.templates.apply.live.LiveObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether an apply takes fields from other field managers. Two configs never fight: only the config that owns
 * the whole object takes fields from another config.
 *
 * @param isConfig whether a field manager belongs to an existing config
 */
public record ForceDecisions(Owner owner, Predicate<String> isConfig) {
    private static final String PRUNE_POLICY = ".metadata.annotations." + ApplyMetadata.PRUNE;
    private static final String REMOVE = "remove these fields from the template";

    /**
     * Whether force is on, which is the default except for a status. The stored object's annotation overrides the
     * rendered object's, which overrides the config's.
     */
    public boolean isEnabled(DesiredObject desired, LiveObject live) {
        return desired.share() != OwnershipMode.STATUS
                && Stream.of(
                                live.membership().force(),
                                ApplyMetadata.annotation(desired.rendered(), ApplyMetadata.FORCE),
                                owner.annotation(ApplyMetadata.FORCE))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .orElse("true")
                        .equals("true");
    }

    /** Why the conflicts must not be forced. Empty if the config takes the fields. */
    public Optional<ApplyError> refusal(DesiredObject desired, LiveObject live, List<FieldConflict> conflicts) {
        return fix(desired, live, conflicts).map(fix -> conflict(desired, conflicts, fix));
    }

    /** The error for fields that were taken so often that the applies are rate-limited. */
    public static ApplyError fight(DesiredObject desired, List<FieldConflict> conflicts) {
        return conflict(
                desired,
                conflicts,
                "another client keeps changing these fields, so applies are rate-limited; " + REMOVE
                        + ", or stop that client from writing them");
    }

    private Optional<String> fix(DesiredObject desired, LiveObject live, List<FieldConflict> conflicts) {
        if (desired.share() == OwnershipMode.STATUS) {
            return Optional.of(REMOVE);
        }
        if (desired.share() == OwnershipMode.PART
                && conflicts.stream().map(FieldConflict::manager).anyMatch(isConfig)) {
            return Optional.of(
                    "a partial apply cannot take over fields from another config; render them in only one config");
        }
        if (live.membership().policy() != PrunePolicy.DELETE
                && conflicts.stream().anyMatch(each -> each.fields().contains(PRUNE_POLICY))) {
            return Optional.of("a prune policy that protects the object is never reverted; render the same policy,"
                    + " or remove the annotation from the object");
        }
        return isEnabled(desired, live)
                ? Optional.empty()
                : Optional.of(REMOVE + ", or take them over by changing " + ApplyMetadata.FORCE + " to \"true\"");
    }

    private static ApplyError conflict(DesiredObject desired, List<FieldConflict> conflicts, String fix) {
        return Cause.CONFLICT.at(desired.address(), FieldConflict.managed(conflicts) + "; " + fix);
    }
}
