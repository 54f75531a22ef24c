package io.fleetgate.cluster.resource;

import io.fleetgate.templates.scope.FairOrder;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.watched.watch.StoreKey;
import io.fleetgate.templates.watched.watch.Watch;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which watches run within the limits. A watch gets all of its collections or none. */
final class WatchShares {
    private static final long ENTRY = 128;
    private static final long INDEXED = 192;
    private static final long COPIED = 1024;

    private final ScopePolicy policy;
    private final WatchLimits limits;
    private final Map<StoreKey, WatchShare> stores = new LinkedHashMap<>();
    private final Map<ResourceCollection, BudgetOwner> collections = new LinkedHashMap<>();
    private final Map<String, Set<StoreKey>> storesOf = new HashMap<>();
    private final Map<String, Set<ResourceCollection>> collectionsOf = new HashMap<>();

    private WatchShares(ScopePolicy policy, WatchLimits limits) {
        this.policy = policy;
        this.limits = limits;
    }

    private record Claim(String namespace, Watch watch) {}

    /** The result does not depend on the order of the configs. */
    static WatchShares of(Collection<ConfigWatches> configs, ScopePolicy policy, WatchLimits limits) {
        List<Claim> claims = configs.stream()
                .sorted(Comparator.comparing(ConfigWatches::config))
                .flatMap(each -> each.watches().entries().stream()
                        .filter(watch -> !watch.selectsNothing())
                        .map(watch -> new Claim(each.config().namespace(), watch)))
                .toList();
        WatchShares shares = new WatchShares(policy, limits);
        FairOrder.of(claims, Claim::namespace, policy).forEach(shares::take);
        return shares;
    }

    Map<StoreKey, WatchShare> stores() {
        return stores;
    }

    /**
     * The collections to watch. Each is charged to its own namespace if a config there watches it, else to the first
     * requester.
     */
    Map<ResourceCollection, BudgetOwner> collections() {
        return collections;
    }

    /** The distinct reasons for refused stores. */
    List<String> refusals() {
        return stores.values().stream()
                .flatMap(share -> share instanceof WatchShare.Refused(var _, String why) ? Stream.of(why) : Stream.of())
                .distinct()
                .toList();
    }

    /** The approximate bytes per object of a collection for its entries in all stores. */
    long bytesInStores(ResourceCollection collection) {
        return stores.values().stream()
                .filter(share ->
                        share instanceof WatchShare.Followed(var _, var sources) && sources.contains(collection))
                .mapToLong(share -> ENTRY
                        + share.watch().indexBy().size() * INDEXED
                        + (share.watch().ignoresFields() ? COPIED : 0))
                .sum();
    }

    private void take(Claim claim) {
        StoreKey key = claim.watch().storeKey();
        if (stores.get(key) instanceof WatchShare.Followed(var _, Set<ResourceCollection> sources)) {
            charge(claim, sources);
            return;
        }
        Set<ResourceCollection> needed = ResourceCollection.of(claim.watch());
        String refusal = refusal(claim, needed);
        if (!refusal.isEmpty()) {
            stores.put(key, new WatchShare.Refused(claim.watch(), refusal));
            return;
        }
        stores.put(key, new WatchShare.Followed(claim.watch(), needed));
        storesOf.computeIfAbsent(claim.namespace(), _ -> new HashSet<>()).add(key);
        collectionsOf.computeIfAbsent(claim.namespace(), _ -> new HashSet<>()).addAll(needed);
        charge(claim, needed);
    }

    /**
     * A tenant that watches another tenant's objects through a grant is not charged if that tenant watches them too.
     */
    private void charge(Claim claim, Set<ResourceCollection> needed) {
        BudgetOwner owner = isTrusted(claim) ? new BudgetOwner.Trusted() : new BudgetOwner.Tenant(claim.namespace());
        needed.forEach(collection -> collections.merge(
                collection,
                owner,
                (first, next) -> first instanceof BudgetOwner.Tenant
                                && collection.namespace().equals(claim.namespace())
                        ? next
                        : first));
    }

    /** Empty if the watch is within the limits. */
    private String refusal(Claim claim, Set<ResourceCollection> needed) {
        if (!isTrusted(claim)) {
            Set<ResourceCollection> own = new HashSet<>(collectionsOf.getOrDefault(claim.namespace(), Set.of()));
            own.addAll(needed);
            if (own.size() > limits.informersEach()
                    || storesOf.getOrDefault(claim.namespace(), Set.of()).size() >= limits.storesEach()) {
                return "the configs in namespace " + claim.namespace() + " watch more than " + limits.informersEach()
                        + " resources or have more than " + limits.storesEach()
                        + " distinct watchedResources entries; remove some entries";
            }
        }
        long added = needed.stream()
                .filter(collection -> !collections.containsKey(collection))
                .count();
        return collections.size() + added > limits.informers()
                ? "more than " + limits.informers() + " resources are watched by all configs together"
                : "";
    }

    private boolean isTrusted(Claim claim) {
        return policy.trusted().contains(claim.namespace());
    }
}
