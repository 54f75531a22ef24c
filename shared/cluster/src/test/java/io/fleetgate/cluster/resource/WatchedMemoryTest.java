package io.fleetgate.cluster.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.core.object.ObjectKey;
import org.junit.jupiter.api.Test;

/** The limits are 24 MiB for all tenants and 18 MiB for one. */
class WatchedMemoryTest {
    private static final long MEBI = 1 << 20;

    private final WatchedMemory memory = new WatchedMemory(new WatchLimits(0, 0, 0, 48 * MEBI, 24 * MEBI, 18 * MEBI));

    @Test
    void theLargestTenantIsEvictedForLaterOnes() {
        MemoryBudget most = taking("aaa", 18 * MEBI);
        MemoryBudget rest = taking("aab", 6 * MEBI);
        assertThat(most.fits()).isTrue();

        MemoryBudget small = taking("bank", MEBI);

        assertThat(most.fits()).isFalse();
        assertThat(rest.fits()).isTrue();
        assertThat(small.fits()).isTrue();
        assertThat(memory.excess(most.owner()))
                .isEqualTo(
                        "the objects that all untrusted configs watch need more than 24 MiB of memory, and"
                                + " namespace aaa exceeds its fair share; give the process a larger heap, or select fewer objects");
    }

    @Test
    void manySmallTenantsAreNotEvicted() {
        MemoryBudget most = taking("aaa", 18 * MEBI);
        for (int i = 0; i < 1000; i++) {
            taking("tiny" + i, MEBI / 100);
        }

        assertThat(most.fits()).isFalse();
        assertThat(taking("bank", MEBI).fits()).isTrue();
    }

    /** The list may never complete, and then both stores would be unsynced. */
    @Test
    void aListInProgressEvictsNothing() throws ReadFailure {
        taking("bank", 4 * MEBI);
        MemoryBudget complete = taking("aaa", 12 * MEBI);
        MemoryBudget reading = taking("aab", 0);

        reading.list(taking(9 * MEBI));

        assertThat(complete.fits()).isTrue();

        reading.hold(1, 9 * MEBI);

        assertThat(complete.fits()).isFalse();
        assertThat(reading.fits()).isTrue();
    }

    private static WatchedObject taking(long bytes) {
        return new WatchedObject(new ObjectKey("aab", "a"), JsonNodeFactory.instance.objectNode(), false, bytes);
    }

    private MemoryBudget taking(String namespace, long bytes) {
        MemoryBudget budget = memory.open();
        budget.assign(new BudgetOwner.Tenant(namespace), 0);
        budget.hold(1, bytes);
        return budget;
    }
}
