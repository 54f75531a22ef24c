package io.fleetgate.operator.applying;

import io.fleetgate.operator.apiserver.Fault;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Every fault at every call, reads too, of the passes of {@link CrashRun}; many at a time, as most of them wait. */
public final class ApplierCrashPoints {
    private static final int RUNS_AT_ONCE = 12;
    private static final int MOST_CALLS = 100;

    private final AtomicInteger combinations = new AtomicInteger();
    private final AtomicInteger wrong = new AtomicInteger();
    private final PrintStream out;

    private ApplierCrashPoints(PrintStream out) {
        this.out = out;
    }

    /** Returns how many combinations are wrong; says which, and how many there are. */
    public static int run(List<Fault> faults, PrintStream out) {
        ApplierCrashPoints points = new ApplierCrashPoints(out);
        try (ExecutorService runs = Executors.newFixedThreadPool(RUNS_AT_ONCE)) {
            for (Fault fault : faults.reversed()) {
                Stream.of(CrashRun.Plot.values()).forEach(plot -> runs.execute(() -> points.everyCall(plot, fault)));
            }
        }
        out.println("the applier: " + points.combinations + " combinations, " + points.wrong + " wrong");
        return points.wrong.get();
    }

    private void everyCall(CrashRun.Plot plot, Fault fault) {
        for (int nth = 1; nth <= MOST_CALLS; nth++) {
            try {
                if (!CrashRun.run(plot, fault, nth)) {
                    return;
                }
            } catch (AssertionError | IOException | RuntimeException e) {
                wrong.incrementAndGet();
                out.println(plot + ", " + fault + " at call " + nth + ": " + e);
            }
            combinations.incrementAndGet();
        }
    }
}
