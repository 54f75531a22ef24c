package io.fleetgate.bench.core;

import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.ConflictResolver;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.conflict.Winners;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Many releases on one target, without anti-affinity. */
@State(Scope.Benchmark)
public class ResolverBenchmark {
    private final List<Candidate> distinct = Candidates.competing(500, 500);
    private final List<Candidate> competing = Candidates.competing(500, 100);
    private final List<Candidate> thousand = Candidates.competing(1_000, 200);

    @Benchmark
    public Winners distinctUniqueNames() {
        return ConflictResolver.resolve(distinct, Fallback.NONE);
    }

    /** Five releases for each unique name. */
    @Benchmark
    public Winners aHundredUniqueNames() {
        return ConflictResolver.resolve(competing, Fallback.NONE);
    }

    @Benchmark
    public Winners aThousandReleases() {
        return ConflictResolver.resolve(thousand, Fallback.NONE);
    }
}
