package io.fleetgate.bench.core;

import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.ConflictResolver;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.conflict.Winners;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** 500 releases on one target, each with a unique name and a rule of its own. */
@State(Scope.Benchmark)
public class AntiAffinityBenchmark {
    @Param
    public RuleShape shape = RuleShape.MIXED;

    private List<Candidate> candidates = List.of();

    @Setup
    public void fill() {
        candidates = Candidates.withAntiAffinity(500, shape);
    }

    @Benchmark
    public Winners resolve() {
        return ConflictResolver.resolve(candidates, Fallback.NONE);
    }
}
