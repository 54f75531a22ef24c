package io.fleetgate.templates.apply.inventory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.live.LiveObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An inventory as read from its ConfigMaps.
 *
 * @param shards in order; a missing parent is included as an empty shard
 * @param configMaps the existing ConfigMaps by shard number
 * @param isSealed whether it matches a leader's last write; if not, it was lost, edited or partly written and needs a
 *     sweep
 */
public record StoredInventory(
        List<Shard> shards, Map<Integer, LiveObject> configMaps, Inventory inventory, boolean isSealed) {
    /** For a config without an inventory. */
    public static final StoredInventory NONE = new StoredInventory(List.of(), Map.of(), Inventory.EMPTY, false);

    /** Several times the number of objects that a config can render. */
    private static final int MAX_ENTRIES = 60_000;

    private static final int MAX_SHARDS = 24;

    private static StoredInventory of(List<Shard> shards, Map<Integer, LiveObject> configMaps) {
        return of(
                shards,
                configMaps,
                Inventory.EMPTY.withAll(shards.stream()
                        .flatMap(shard -> shard.entries().stream())
                        .toList()));
    }

    /** For shards whose combined inventory is already known. */
    public static StoredInventory of(List<Shard> shards, Map<Integer, LiveObject> configMaps, Inventory all) {
        return new StoredInventory(
                shards,
                configMaps,
                all,
                all.seal().equals(shards.getFirst().header().get(Shard.SEAL)));
    }

    public static Address address(Owner owner, int number) {
        return Address.of(ClusterView.CONFIG_MAP, owner.inventory(number));
    }

    /**
     * Reads the current inventory. Returns this one without a request if no ConfigMap has changed.
     *
     * @throws UndecidableException if it cannot be read, or an unrelated ConfigMap has its name
     */
    public StoredInventory reread(Owner owner, ClusterView cluster) {
        Map<Integer, LiveObject> seen = seen(owner, cluster);
        if (seen.equals(configMaps)) {
            return this;
        }
        List<Shard> read =
                new ArrayList<>(seen.containsKey(0) ? List.of() : List.of(new Shard(0, List.of(), Map.of())));
        Map<Integer, LiveObject> fetched = new TreeMap<>();
        for (int number : seen.keySet()) {
            ObjectNode configMap = cluster.fetch(address(owner, number), "v1");
            fetched.put(number, LiveObject.of(ClusterView.CONFIG_MAP, "v1", configMap));
            read.add(Shard.read(number, configMap));
            if (number >= MAX_SHARDS
                    || read.stream().mapToInt(shard -> shard.entries().size()).sum() > MAX_ENTRIES) {
                throw unusable(
                        address(owner, number),
                        "it exceeds the size limit; delete it so that the operator rebuilds it");
            }
        }
        return of(read, fetched);
    }

    /** Whether a sweep for members is needed. A config that never applied anything has none. */
    public boolean needsRecovery(Owner owner) {
        return !isSealed && (owner.hasFinalizer() || !configMaps.isEmpty());
    }

    /** The number of leaders that have written the inventory, or 0 if it is not recorded. */
    public long epoch() {
        String epoch = shards.isEmpty() ? "" : shards.getFirst().header().getOrDefault(Shard.EPOCH, "");
        return epoch.matches("[0-9]{1,18}") ? Long.parseLong(epoch) : 0;
    }

    private static Map<Integer, LiveObject> seen(Owner owner, ClusterView cluster) {
        Map<Integer, LiveObject> seen = new TreeMap<>();
        for (int number = 0; number <= 1 || seen.containsKey(number - 1); number++) {
            boolean isParent = number == 0;
            Address address = address(owner, number);
            switch (cluster.lookup(address, "v1")) {
                case CacheLookup.Present(LiveObject live)
                when live.membership().isInventory() -> seen.put(number, live);
                case CacheLookup.Present _
                when isParent ->
                    throw unusable(address, "an unrelated ConfigMap has that name; rename it or the config");
                case CacheLookup.Unknown(String why) -> throw unusable(address, why);
                case CacheLookup.NotServed(String why) -> throw unusable(address, why);
                case CacheLookup.Absent _, CacheLookup.Present _ -> {}
            }
        }
        return seen;
    }

    private static UndecidableException unusable(Address address, String why) {
        return UndecidableException.notAnswered("cannot store the inventory in " + address + ": " + why);
    }
}
