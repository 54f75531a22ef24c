package io.fleetgate.cluster.resource;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Tracks the memory of watched objects per owner. It is also the lock of every {@link MemoryBudget}. */
final class WatchedMemory {
    private static final long MEBI = 1 << 20;

    private final WatchLimits limits;
    private final Set<MemoryBudget> budgets = new LinkedHashSet<>();

    WatchedMemory(WatchLimits limits) {
        this.limits = limits;
    }

    synchronized MemoryBudget open() {
        MemoryBudget budget = new MemoryBudget(this);
        budgets.add(budget);
        return budget;
    }

    synchronized void close(MemoryBudget budget) {
        budgets.remove(budget);
    }

    /** Why an owner exceeds its limit; empty if it does not. */
    String excess(BudgetOwner owner) {
        return excess(owner, MemoryBudget::taken);
    }

    /** Like {@link #excess(BudgetOwner)}, but ignores lists in progress. */
    String excessHeld(BudgetOwner owner) {
        return excess(owner, MemoryBudget::held);
    }

    private String excess(BudgetOwner owner, ToLongFunction<MemoryBudget> bytes) {
        return switch (owner) {
            case BudgetOwner.Trusted() ->
                taken(owner, bytes) > limits.trustedBytes()
                        ? "the objects that trusted configs watch need more than " + mebi(limits.trustedBytes())
                                + " of memory; give the process a larger heap, or select fewer objects"
                        : "";
            case BudgetOwner.Tenant(String namespace) -> {
                long taken = taken(owner, bytes);
                if (taken > limits.bytesEach()) {
                    yield "the objects that the configs in namespace " + namespace + " watch need more than "
                            + mebi(limits.bytesEach()) + " of memory; select fewer objects";
                }
                yield taken > fairShare(bytes)
                        ? "the objects that all untrusted configs watch need more than " + mebi(limits.tenantBytes())
                                + " of memory, and namespace " + namespace
                                + " exceeds its fair share; give the process a larger heap, or select fewer objects"
                        : "";
            }
        };
    }

    /** The max-min fair share: all tenants fit if none uses more. Tenants below it are never evicted. */
    private long fairShare(ToLongFunction<MemoryBudget> bytes) {
        long left = limits.tenantBytes();
        List<Long> taken = takenByTenants(bytes);
        for (int i = 0; i < taken.size(); i++) {
            long share = left / (taken.size() - i);
            if (taken.get(i) > share) {
                return share;
            }
            left -= taken.get(i);
        }
        return Long.MAX_VALUE;
    }

    private long taken(BudgetOwner owner, ToLongFunction<MemoryBudget> bytes) {
        return budgets.stream()
                .filter(each -> each.owner().equals(owner))
                .mapToLong(bytes)
                .sum();
    }

    /** Usage per tenant, ascending. */
    private List<Long> takenByTenants(ToLongFunction<MemoryBudget> bytes) {
        Map<BudgetOwner, Long> taken = new HashMap<>();
        budgets.stream()
                .filter(each -> each.owner() instanceof BudgetOwner.Tenant)
                .forEach(each -> taken.merge(each.owner(), bytes.applyAsLong(each), Long::sum));
        return taken.values().stream().sorted().toList();
    }

    private static String mebi(long bytes) {
        return bytes / MEBI + " MiB";
    }
}
