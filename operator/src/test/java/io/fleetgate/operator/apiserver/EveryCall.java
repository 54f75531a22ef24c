package io.fleetgate.operator.apiserver;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Every fault at every call of some plots.
 *
 * @param subject what is tried, for the line that counts the combinations
 */
public record EveryCall<P>(String subject, List<P> plots, Disturbed<P> disturbed) {

    private static final int RUNS_AT_ONCE = 12;
    private static final int MOST_CALLS = 100;

    /** One run in which one call goes wrong. */
    @FunctionalInterface
    public interface Disturbed<P> {
        /** Returns whether there was such a call; what is wrong is thrown. */
        boolean run(P plot, Fault fault, int nth) throws IOException;
    }

    /** Returns how many combinations are wrong; says which, and how many there are. */
    public int run(List<Fault> faults, PrintStream out) {
        AtomicInteger combinations = new AtomicInteger();
        Queue<String> wrong = new ConcurrentLinkedQueue<>();
        try (ExecutorService runs = Executors.newFixedThreadPool(RUNS_AT_ONCE)) {
            for (Fault fault : faults.reversed()) {
                plots.forEach(plot -> runs.execute(() -> combinations.addAndGet(calls(plot, fault, wrong))));
            }
        }
        wrong.forEach(out::println);
        out.println(subject + ": " + combinations + " combinations, " + wrong.size() + " wrong");
        return wrong.size();
    }

    private int calls(P plot, Fault fault, Queue<String> wrong) {
        for (int nth = 1; nth <= MOST_CALLS; nth++) {
            try {
                if (!disturbed.run(plot, fault, nth)) {
                    return nth - 1;
                }
            } catch (AssertionError | IOException | RuntimeException e) {
                wrong.add(plot + ", " + fault + " at call " + nth + ": " + e);
            }
        }
        return MOST_CALLS;
    }
}
