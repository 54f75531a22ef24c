package io.fleetgate.plan;

import io.fleetgate.object.ObjectKey;
import io.fleetgate.resolver.Candidate;
import io.fleetgate.rollout.Rejection;
import io.fleetgate.rollout.RejectionReason;
import io.fleetgate.rollout.TargetResolution;
import java.util.List;
import java.util.Optional;

/** One target before and after, both settled. */
public record TargetPlan(TargetChange change, TargetResolution before, TargetResolution after) {

    public static TargetPlan between(TargetResolution before, TargetResolution after) {
        return new TargetPlan(TargetChange.of(before, after), before, after);
    }

    public ObjectKey target() {
        return after.target();
    }

    /** What is said about a contender; its labels and its rules matter by what they lead to alone. */
    private record Contender(ObjectKey binding, ObjectKey release, String uniqueName, int priority) {
        static Contender of(Candidate candidate) {
            return new Contender(
                    candidate.binding(), candidate.release(), candidate.uniqueName(), candidate.priority());
        }
    }

    private record Failure(
            ObjectKey binding,
            ObjectKey release,
            Optional<Contender> contender,
            RejectionReason reason,
            Optional<ObjectKey> by,
            String rule) {
        static Failure of(Rejection rejection) {
            return new Failure(
                    rejection.binding(),
                    rejection.release(),
                    rejection.candidate().map(Contender::of),
                    rejection.reason(),
                    rejection.by(),
                    rejection.rule());
        }
    }

    /** Whether anything that is said about the target differs, the reasons of the losers included. */
    public boolean isChanged() {
        return !accepted(before).equals(accepted(after)) || !rejected(before).equals(rejected(after));
    }

    private static List<Contender> accepted(TargetResolution resolution) {
        return resolution.accepted().stream().map(Contender::of).toList();
    }

    private static List<Failure> rejected(TargetResolution resolution) {
        return resolution.rejected().stream().map(Failure::of).toList();
    }
}
