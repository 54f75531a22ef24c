package io.fleetgate.operator.runtime.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.queue.Priority;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class QueuePriorityTest {
    private final WorkQueue<String> queue = new WorkQueue<>();

    @BeforeEach
    void open() {
        queue.open();
    }

    @Test
    void urgentItemsComeFirstThenStartedOnesAndNoneIsDemoted() throws InterruptedException {
        queue.addAll(List.of("rollout", "started", "urgent"));
        queue.addAll(Map.of("started", Priority.STARTED));
        queue.addAll(Map.of("urgent", Priority.URGENT));
        queue.addAll(List.of("started", "urgent"));

        assertThat(List.of(take(), take(), take())).containsExactly("urgent", "started", "rollout");
        assertThat(queue.depth().ready()).isZero();
    }

    @Test
    void anUrgentItemIsTakenWhileEveryRegularSlotIsBusy() throws InterruptedException {
        queue.limitRegular(1);
        queue.addAll(List.of("first", "second"));
        assertThat(take()).isEqualTo("first");

        queue.addAll(Map.of("urgent", Priority.URGENT));

        assertThat(take()).isEqualTo("urgent");
        assertThat(queue.isUrgent("urgent")).isTrue();
        assertThat(queue.isUrgent("first")).isFalse();
    }

    @Test
    void inABurstTheNewestItemsAreUrgentAndTheOldestIsRegular() throws InterruptedException {
        IntStream.range(0, 10).forEach(index -> queue.addAll(Map.of("t" + index, Priority.URGENT)));

        assertThat(List.of(take(), take(), take(), take(), take())).containsExactly("t9", "t8", "t7", "t6", "t0");
        assertThat(queue.isUrgent("t0")).isFalse();
    }

    @Test
    void anItemBecomesUrgentWhileItIsProcessed() throws InterruptedException {
        queue.add("target");
        assertThat(take()).isEqualTo("target");

        queue.addAll(Map.of("target", Priority.URGENT));

        assertThat(queue.isUrgent("target")).isTrue();
    }

    private String take() throws InterruptedException {
        return queue.take().orElseThrow();
    }
}
