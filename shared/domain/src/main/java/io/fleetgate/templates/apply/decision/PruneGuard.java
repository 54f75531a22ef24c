package io.fleetgate.templates.apply.decision;

import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.text.Sha256;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.ApplyMetadata;
import io.fleetgate.templates.apply.Containers;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.OwnershipMode;
import io.fleetgate.templates.apply.PrunePolicy;
import io.fleetgate.templates.apply.inventory.Inventory;
import io.fleetgate.templates.apply.inventory.InventoryEntry;
import io.fleetgate.templates.apply.live.LiveObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requires approval for prunes that may be accidental: more than max(5, 20%) of a set, the whole set, or objects with
 * the confirm policy. Only existing members count towards the set size, not their replacements. Deleting the config
 * implies approval of the first two cases.
 */
final class PruneGuard {
    private static final int ALWAYS = 5;
    private static final int PERCENT = 20;

    private final Owner owner;
    private final Inventory inventory;
    private final List<Prune> steps;
    private final List<Prune.Delete> deletes;

    PruneGuard(Owner owner, Inventory inventory, List<Prune> steps) {
        this.owner = owner;
        this.inventory = inventory;
        this.steps = steps;
        this.deletes = steps.stream()
                .filter(Prune.Delete.class::isInstance)
                .map(Prune.Delete.class::cast)
                .toList();
    }

    /** Applies the limits to the steps, given the number of members that remain. */
    PrunePlan plan(long staying) {
        Optional<String> excess = excess(staying);
        List<Prune.Delete> held = excess.isPresent()
                ? deletes
                : deletes.stream().filter(this::needsConfirmation).toList();
        if (held.stream().allMatch(delete -> delete.live().isTerminating())) {
            return new PrunePlan(steps, new PrunePlan.Approval.NotRequired());
        }
        String digest = digest(lines(held));
        if (owner.approval().equals(digest) || isApprovedInProgress(held)) {
            return new PrunePlan(steps, new PrunePlan.Approval.Given());
        }
        String why = excess.orElseGet(() ->
                "deleting " + FirstFew.of(held.stream().map(Prune::address).toList()) + " requires approval");
        PrunePlan plan = new PrunePlan(
                keeping(held),
                new PrunePlan.Approval.Missing(
                        digest,
                        held.size(),
                        why,
                        AnnotateCommand.command(owner.address(), ApplyMetadata.APPROVE_PRUNE, digest)));
        return excess.isPresent() ? plan.withheld("the prune is not approved") : plan;
    }

    private Optional<String> excess(long staying) {
        long count = deletes.stream()
                .filter(delete -> !delete.live().isTerminating())
                .count();
        long limit = Math.max(ALWAYS, (staying + count) * PERCENT / 100);
        if (owner.isTerminating() || count == 0) {
            return Optional.empty();
        }
        if (staying == 0 && !(count <= ALWAYS && owner.allows(ApplyMetadata.ALLOW_EMPTY))) {
            return Optional.of((count == 1 ? "the only object" : "all " + count + " objects")
                    + " of this config would be deleted");
        }
        return count > limit
                ? Optional.of(count + " of " + (staying + count) + " objects would be deleted, more than the limit of "
                        + limit)
                : Optional.empty();
    }

    /**
     * Also true if this config did not create this exact object, or if deleting it would also delete an object that
     * must stay.
     */
    private boolean needsConfirmation(Prune.Delete delete) {
        LiveObject live = delete.live();
        return live.membership().policy() == PrunePolicy.CONFIRM
                || !live.membership().labelManager().equals(owner.manager(delete.address()))
                || written(delete).anyMatch(entry -> !entry.uid().equals(live.uid()))
                || (Containers.isOne(delete.address())
                        && steps.stream()
                                .anyMatch(other ->
                                        PruneDecisions.holds(delete.address(), live, other.address()) && stays(other)));
    }

    private boolean stays(Prune step) {
        return step instanceof Prune.Delete delete
                ? !Containers.isOne(delete.address()) && needsConfirmation(delete)
                : !(step instanceof Prune.Forget);
    }

    /**
     * Whether the approval covers these deletes plus the completed ones. It must survive a crash or a pending
     * finalizer.
     */
    private boolean isApprovedInProgress(List<Prune.Delete> held) {
        List<String> gone = steps.stream()
                .filter(Prune.Forget.class::isInstance)
                .flatMap(this::written)
                .map(InventoryEntry::line)
                .toList();
        return Stream.of(held, deletes)
                .anyMatch(left -> owner.approval().equals(digest(Stream.concat(lines(left), gone.stream()))));
    }

    private Stream<InventoryEntry> written(Prune step) {
        return inventory.written(step.address()).stream();
    }

    private List<Prune> keeping(List<Prune.Delete> held) {
        Set<Address> addresses = held.stream().map(Prune::address).collect(Collectors.toSet());
        return steps.stream()
                .<Prune>map(step -> addresses.contains(step.address())
                        ? new Prune.Keep(Cause.APPROVAL_REQUIRED.at(
                                step.address(), "will be deleted once the prune is approved"))
                        : step)
                .toList();
    }

    private static Stream<String> lines(List<Prune.Delete> deletes) {
        return deletes.stream()
                .map(delete -> new InventoryEntry(
                                delete.address(),
                                OwnershipMode.WHOLE,
                                delete.live().uid())
                        .line());
    }

    /**
     * Hashes only the config's UID and the objects with their UIDs, so adding the approval annotation does not change
     * it.
     */
    private String digest(Stream<String> lines) {
        String text = lines.sorted().collect(Collectors.joining("\n", owner.uid() + "\n", "\n"));
        return "sha256:" + HexFormat.of().formatHex(Sha256.of(text));
    }
}
