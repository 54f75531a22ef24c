package io.fleetgate.operator.templates.applier;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.inventory.Inventory;
import io.fleetgate.templates.apply.inventory.Shard;
import io.fleetgate.templates.apply.inventory.Shards;
import io.fleetgate.templates.apply.inventory.StoredInventory;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.live.LiveObject;
import io.fleetgate.templates.apply.live.Sweep;
import io.fleetgate.templates.apply.write.ObjectWrites;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the inventory of one config during one leader term. */
final class InventoryStore {
    private static final Logger LOG = LoggerFactory.getLogger(InventoryStore.class);

    /** Long enough for a replaced leader to notice that it lost the Lease. */
    private static final Duration SUPERSEDED = Duration.ofMinutes(1);

    private final Pause pause;
    private final RepeatLimiter<ObjectKey> sweeps = new RepeatLimiter<>(3, Duration.ofMinutes(1), System::nanoTime);
    private volatile StoredInventory stored = StoredInventory.NONE;
    private Optional<Sweep> recovery = Optional.empty();

    /** The epoch of this leader's writes; 0 before the first. */
    private long epoch;

    InventoryStore(Pause pause) {
        this.pause = pause;
    }

    /**
     * Reads the inventory. If it is lost, recovers it from the members that a sweep finds.
     *
     * @throws UndecidableException if it cannot be read, or a newer leader has written it
     */
    Inventory read(Owner owner, ClusterView cluster) {
        refresh(owner, cluster);
        if (!stored.needsRecovery(owner)) {
            recovery = recovery.filter(Sweep::isFinal).map(Sweep::takenIn);
            return stored.inventory();
        }
        boolean isDue = sweeps.tryOnce(owner.key()).isZero() || owner.isTerminating();
        Sweep sweep = recovery.filter(_ -> !isDue).map(Sweep::outdated).orElseGet(cluster::sweep);
        recovery = Optional.of(sweep);
        return stored.inventory().recovered(owner, sweep);
    }

    /** The sweep that the inventory was last recovered from. */
    Optional<Sweep> recovery() {
        return recovery;
    }

    /** Whether the cached inventory is still the one this leader wrote. This fences out a second leader. */
    boolean isCurrent(Owner owner, ClusterView cluster) {
        LiveObject parent = stored.configMaps().get(0);
        return parent == null
                || cluster.lookup(StoredInventory.address(owner, 0), "v1").equals(new CacheLookup.Present(parent));
    }

    /** Whether the parent ConfigMap exists. It cannot be created in a terminating namespace. */
    boolean isStored() {
        return stored.configMaps().containsKey(0);
    }

    /**
     * Writes the inventory, unless this leader already has. The parent, which holds the seal over all shards, is
     * written last.
     *
     * @throws UndecidableException if the write may have failed
     */
    void write(Owner owner, Inventory inventory, Sender sender) {
        if (!isCurrent(owner, sender.cluster())) {
            refresh(owner, sender.cluster());
            throw UndecidableException.notAnswered("the inventory has changed since it was read; retrying");
        }
        if (epoch > 0 && stored.isSealed() && inventory.equals(stored.inventory())) {
            return;
        }
        long next = epoch > 0 ? epoch : stored.epoch() + 1;
        List<Shard> shards = Shards.of(owner, inventory, stored, next, recovery);
        Map<Integer, LiveObject> configMaps = new TreeMap<>();
        shards.stream().skip(1).forEach(shard -> configMaps.put(shard.number(), write(owner, shard, sender)));
        deleteFrom(shards.size(), owner, sender);
        configMaps.put(0, write(owner, shards.getFirst(), sender));
        stored = StoredInventory.of(shards, configMaps, inventory);
        epoch = next;
    }

    /**
     * Deletes the shards from {@code first} on, in reverse order.
     *
     * @throws UndecidableException if one may still exist
     */
    void deleteFrom(int first, Owner owner, Sender sender) {
        new TreeMap<>(stored.configMaps()).tailMap(first).reversed().forEach((number, live) -> {
            SendResult sent =
                    send(owner, sender, new ObjectWrites(owner).delete(StoredInventory.address(owner, number), live));
            if (sent instanceof SendResult.Failed) {
                throw notWritten(sent);
            }
        });
    }

    private LiveObject write(Owner owner, Shard shard, Sender sender) {
        Optional<LiveObject> read = Optional.ofNullable(stored.configMaps().get(shard.number()));
        if (read.isPresent() && stored.shards().contains(shard)) {
            return read.get();
        }
        SendResult sent = send(owner, sender, new ObjectWrites(owner).store(shard, read));
        if (sent instanceof SendResult.Stored(LiveObject live)) {
            return live;
        }
        throw notWritten(sent);
    }

    private static SendResult send(Owner owner, Sender sender, ObjectWrite write) {
        Address address = Address.of(write);
        return sender.cluster()
                .awaitedHandoff(address.namespace())
                .filter(_ -> !owner.isTerminating())
                .<SendResult>map(why -> new SendResult.Failed(ApplyError.Cause.NOT_HANDED_OVER.at(address, why)))
                .orElseGet(() -> sender.send(write));
    }

    private void refresh(Owner owner, ClusterView cluster) {
        stored = reread(owner, cluster);
        if (epoch > 0 && stored.epoch() > epoch) {
            epoch = 0;
            pause.atLeast(SUPERSEDED);
            LOG.atWarn()
                    .addKeyValue("config", owner.key())
                    .log("a newer leader has written the inventory; pausing writes for one minute");
            throw UndecidableException.notAnswered("a newer leader has written the inventory");
        }
    }

    /** Deleting a namespace deletes the inventory and the permission to read it. */
    private StoredInventory reread(Owner owner, ClusterView cluster) {
        try {
            return stored.reread(owner, cluster);
        } catch (UndecidableException e) {
            if (owner.isTerminating() && cluster.isTerminating(owner.key().namespace())) {
                return StoredInventory.NONE;
            }
            throw e;
        }
    }

    private static UndecidableException notWritten(SendResult sent) {
        if (sent.failedFor(ApplyError.Cause.IMMUTABLE_FIELD)) {
            return UndecidableException.notAnswered(
                    "the inventory was made immutable; delete it so that the operator can recreate it");
        }
        return UndecidableException.notAnswered("the inventory cannot be written: "
                + sent.failure().map(ApplyError::sentence).orElse("it was deleted"));
    }
}
