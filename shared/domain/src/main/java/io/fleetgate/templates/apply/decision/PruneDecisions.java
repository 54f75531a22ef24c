package io.fleetgate.templates.apply.decision;

import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.ApplyMetadata;
import io.fleetgate.templates.apply.Containers;
import io.fleetgate.templates.apply.DesiredObject;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.OwnershipMode;
import io.fleetgate.templates.apply.PrunePolicy;
import io.fleetgate.templates.apply.inventory.Inventory;
import io.fleetgate.templates.apply.inventory.InventoryEntry;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.live.LiveObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how to prune what a config no longer renders. An object is deleted only if it is in the inventory, has the
 * set's label, and its managedFields show that a config applied that label. Nothing is pruned while any pruning
 * candidate cannot be read.
 */
public final class PruneDecisions {
    private final Owner owner;
    private final ClusterView cluster;
    private final List<DesiredObject> desired;
    private final Set<String> desiredUids = new HashSet<>();

    private PruneDecisions(Owner owner, ClusterView cluster, List<DesiredObject> desired) {
        this.owner = owner;
        this.cluster = cluster;
        this.desired = desired;
        for (DesiredObject each : desired) {
            if (each.share() != OwnershipMode.STATUS
                    && cluster.lookup(each.address(), each.version()) instanceof CacheLookup.Present(LiveObject live)) {
                desiredUids.add(live.uid());
            }
        }
    }

    /**
     * The prune plan, assuming that every apply succeeds.
     *
     * @param desired empty for a config that is being deleted
     * @param inventory entries that are new to the set have no UID yet
     */
    public static PrunePlan plan(Owner owner, List<DesiredObject> desired, Inventory inventory, ClusterView cluster) {
        List<InventoryEntry> leaving =
                inventory.besides(desired.stream().map(DesiredObject::address).collect(Collectors.toSet()));
        if (leaving.isEmpty()) {
            return new PrunePlan(List.of(), new PrunePlan.Approval.NotRequired());
        }
        List<Prune> steps = leaving.stream()
                .map(new PruneDecisions(owner, cluster, desired)::decide)
                .toList();
        long staying = desired.stream()
                .filter(each -> inventory.written(each.address()).isPresent())
                .count();
        PrunePlan plan = new PruneGuard(owner, inventory, isOrphaningDeletion(owner, steps) ? orphaning(steps) : steps)
                .plan(staying);
        return steps.stream()
                .filter(step -> step instanceof Prune.Keep(ApplyError error) && error.cause() == Cause.UNKNOWN)
                .findFirst()
                .map(unknown -> plan.withheld(unknown.address() + " cannot be read"))
                .orElse(plan);
    }

    private Prune decide(InventoryEntry entry) {
        Address address = entry.address();
        Optional<Problem> refusal = owner.scope().refusal(address.kind(), address.namespace());
        if (refusal.isPresent()) {
            return owner.isTerminating()
                    ? new Prune.Forget(address)
                    : new Prune.Keep(
                            Cause.NOT_PERMITTED.at(address, refusal.get().message()));
        }
        Prune step = switch (cluster.lookup(address, ClusterView.ANY_VERSION)) {
            case CacheLookup.NotServed _ when mayComeBack(entry) -> new Prune.Remember(address);
            case CacheLookup.Absent _, CacheLookup.NotServed _ -> new Prune.Forget(address);
            case CacheLookup.Unknown(String why) -> inaccessible(Cause.UNKNOWN.at(address, why));
            case CacheLookup.Present(LiveObject live) -> decide(entry, live);
        };
        // A terminating config needs no handoff, because the tenant may have been deleted first.
        return step instanceof Prune.Write && !owner.isTerminating()
                ? cluster.awaitedHandoff(address.namespace())
                        .map(why -> inaccessible(Cause.NOT_HANDED_OVER.at(address, why)))
                        .orElse(step)
                : step;
    }

    private boolean mayComeBack(InventoryEntry entry) {
        return !owner.isTerminating() && !entry.uid().isEmpty() && !desiredUids.contains(entry.uid());
    }

    /** RBAC permissions in a terminating namespace may be deleted before its other objects. */
    private Prune inaccessible(ApplyError error) {
        return cluster.isTerminating(error.address().namespace())
                ? new Prune.Forget(error.address())
                : new Prune.Keep(error);
    }

    private Prune decide(InventoryEntry entry, LiveObject live) {
        Address address = entry.address();
        String manager = owner.manager(address);
        if (!address.isStatus()) {
            if (desiredUids.contains(live.uid())) {
                return new Prune.Forget(address); // the same object is desired under another API group
            }
            if (live.membership().isOf(owner)) {
                return ofMember(address, live);
            }
            if (live.membership().labelManager().equals(manager)) {
                return new Prune.Orphan(address, live); // it was removed from the set externally
            }
        }
        if (!live.owned().containsKey(manager)
                || (entry.share() != OwnershipMode.WHOLE && owner.allows(ApplyMetadata.KEEP_FIELDS))) {
            return new Prune.Forget(address);
        }
        return entry.share() == OwnershipMode.WHOLE
                ? new Prune.Orphan(address, live)
                : new Prune.Release(address, live);
    }

    private Prune ofMember(Address address, LiveObject live) {
        if (live.membership().policy() == PrunePolicy.ORPHAN || holds(address, live, owner.address())) {

            return new Prune.Orphan(address, live);
        }
        return (Containers.isOne(address) ? desired.stream() : Stream.<DesiredObject>empty())
                .map(DesiredObject::address)
                .filter(wanted -> holds(address, live, wanted))
                .findFirst()
                .<Prune>map(wanted -> new Prune.Keep(
                        Cause.IN_USE.at(address, "is kept because deleting it would also delete " + wanted)))
                .orElseGet(() -> new Prune.Delete(address, live));
    }

    /**
     * Detects {@code --cascade=orphan}. After the garbage collector finishes, only the missing owner reference shows
     * it.
     */
    private static boolean isOrphaningDeletion(Owner owner, List<Prune> steps) {
        return owner.orphansDependents()
                || (owner.isTerminating()
                        && steps.stream()
                                .anyMatch(step -> step instanceof Prune.Delete(Address _, LiveObject live)
                                        && live.membership().isDependent()
                                        && live.membership().controller().isEmpty()));
    }

    private static List<Prune> orphaning(List<Prune> steps) {
        return steps.stream()
                .<Prune>map(step -> step instanceof Prune.Delete(Address address, LiveObject live)
                        ? new Prune.Orphan(address, live)
                        : step)
                .toList();
    }

    /** Whether deleting a Namespace or CRD also deletes {@code content}. */
    static boolean holds(Address container, LiveObject live, Address content) {
        return container.kind().equals(GroupKind.NAMESPACE)
                ? container.key().name().equals(content.namespace())
                : live.defines().equals(Optional.of(content.kind()));
    }
}
