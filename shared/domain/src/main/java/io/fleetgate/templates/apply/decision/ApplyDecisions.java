package io.fleetgate.templates.apply.decision;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.ApplyMetadata;
import io.fleetgate.templates.apply.Containers;
import io.fleetgate.templates.apply.DesiredObject;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.OwnershipMode;
import io.fleetgate.templates.apply.PrunePolicy;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.live.LiveObject;
import io.fleetgate.templates.apply.live.Membership;
import java.util.List;
import java.util.Optional;

/** Decides how to apply desired objects. Never overwrites another owner's object unless that object allows it. */
public record ApplyDecisions(Owner owner, ClusterView cluster) {
    /**
     * Decides the action for one object.
     *
     * @param lastApply the result of the last apply in this process, if any
     */
    public ApplyDecision decide(DesiredObject desired, Optional<AppliedFields> lastApply) {
        Address address = desired.address();
        if (isOwnInventory(address)) {
            return refuse(address, Cause.NOT_PERMITTED, "has a name reserved for the config's inventory; rename it");
        }
        ApplyDecision decision = switch (cluster.lookup(address, desired.version())) {
            case CacheLookup.Present(LiveObject live) -> decide(desired, live, lastApply);
            case CacheLookup.Absent() when desired.share() == OwnershipMode.WHOLE -> new ApplyDecision.Create();
            case CacheLookup.Absent() ->
                refuse(address, Cause.NOT_FOUND, "does not exist, and a partial apply does not create it");
            case CacheLookup.NotServed(String why) -> refuse(address, Cause.KIND_NOT_SERVED, why);
            case CacheLookup.Unknown(String why) -> refuse(address, Cause.UNKNOWN, why);
        };
        return decision instanceof ApplyDecision.Leave
                ? decision
                : cluster.awaitedHandoff(address.namespace())
                        .map(why -> refuse(address, Cause.NOT_HANDED_OVER, why))
                        .orElse(decision);
    }

    /** Withholds a status patch until all objects are applied, because the status describes them. */
    public static Optional<ApplyError> withheld(DesiredObject desired, List<ApplyError> failedApplies) {
        return desired.share() == OwnershipMode.STATUS && !failedApplies.isEmpty()
                ? Optional.of(Cause.WITHHELD.at(
                        desired.address(),
                        "is not patched until " + failedApplies.getFirst().address() + " is applied"))
                : Optional.empty();
    }

    /**
     * Whether the object may be recreated to change an immutable field. It must be a member that could be pruned
     * without approval and without deleting other objects.
     */
    public boolean mayRecreate(DesiredObject desired, LiveObject live) {
        return desired.share() == OwnershipMode.WHOLE
                && desired.allows(owner, ApplyMetadata.RECREATE)
                && live.membership().isOf(owner)
                && live.membership().policy() == PrunePolicy.DELETE
                && desired.policy() == PrunePolicy.DELETE
                && !Containers.isOne(desired.address());
    }

    /** The error for an immutable field of an object that may not be recreated. {@code what} names the field. */
    public static ApplyError immutable(Address address, String what) {
        return Cause.IMMUTABLE_FIELD.at(
                address,
                what + "; to delete and recreate it, losing its data, render it with " + ApplyMetadata.RECREATE
                        + ": \"true\" and the prune policy delete");
    }

    private ApplyDecision decide(DesiredObject desired, LiveObject live, Optional<AppliedFields> lastApply) {
        Address address = desired.address();
        String manager = owner.manager(address);
        if (live.membership().isInventory()) {
            return refuse(address, Cause.NOT_OWNED, "is the inventory of a config; give it another name");
        }
        if (desired.share() == OwnershipMode.PART
                && live.membership().labelManager().equals(manager)) {
            return refuse(
                    address,
                    Cause.NOT_PERMITTED,
                    "is fully managed by this config and would lose its other fields in a partial apply; prune it with the policy orphan first");
        }
        if (desired.share() == OwnershipMode.WHOLE && live.isTerminating()) {
            return new ApplyDecision.Refuse(live.terminating(address));
        }
        if (desired.share() == OwnershipMode.WHOLE
                && !live.membership().labelManager().equals(manager)) {
            return decideForNonMember(address, live);
        }
        AppliedFields now = new AppliedFields(
                desired.under(owner, live.membership().policy()).checksum(), live.checksum(manager));
        return now.sent().equals(now.live()) || lastApply.equals(Optional.of(now))
                ? new ApplyDecision.Leave(live)
                : new ApplyDecision.Update(live);
    }

    private ApplyDecision decideForNonMember(Address address, LiveObject live) {
        Membership membership = live.membership();
        if (membership.isLabelledFor(owner)
                || membership.adopter().equals(owner.key().toString())) {
            return new ApplyDecision.Adopt(live);
        }
        String currentOwner =
                membership.labelManager().isEmpty() || membership.config().isEmpty()
                        ? membership.controller().map(Object::toString).orElse("another owner")
                        : HapticKinds.TEMPLATE_CONFIG.name() + " " + membership.config();
        return refuse(
                address,
                Cause.NOT_OWNED,
                "belongs to " + currentOwner + "; give it another name, or hand it over: "
                        + AnnotateCommand.command(
                                address, ApplyMetadata.ADOPT, owner.key().toString()));
    }

    private boolean isOwnInventory(Address address) {
        String name = address.key().name();
        return address.kind().equals(ClusterView.CONFIG_MAP)
                && name.contains("-inventory-")
                && owner.inventory(0).equals(new ObjectKey(address.namespace(), name.replaceFirst("[0-9]+$", "0")));
    }

    private static ApplyDecision refuse(Address address, Cause cause, String message) {
        return new ApplyDecision.Refuse(cause.at(address, message));
    }
}
