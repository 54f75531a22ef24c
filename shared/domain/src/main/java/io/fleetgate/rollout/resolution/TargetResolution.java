package io.fleetgate.rollout.resolution;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The accepted and rejected bindings of one target.
 *
 * @param accepted winner first, at most one per unique name
 * @param rejected sorted by binding
 */
public record TargetResolution(ObjectKey target, List<Candidate> accepted, List<Rejection> rejected) {

    /** The accepted release of a unique name. */
    public Optional<Candidate> accepted(String uniqueName) {
        return accepted.stream()
                .filter(candidate -> candidate.uniqueName().equals(uniqueName))
                .findFirst();
    }

    /** The rejection of a binding; empty if it is accepted or belongs to another target. */
    public Optional<Rejection> rejection(ObjectKey binding) {
        return rejected.stream()
                .filter(rejection -> rejection.binding().equals(binding))
                .findFirst();
    }

    /** All bindings that could compete, winner first. */
    public List<Candidate> candidates() {
        return Stream.concat(accepted.stream(), rejected.stream().flatMap(rejection -> rejection.candidate().stream()))
                .sorted(Candidate.WINNER_FIRST)
                .toList();
    }

    /** The best rejected candidate for a unique name. */
    public Optional<Rejection> runnerUp(String uniqueName) {
        return rejected.stream()
                .filter(rejection -> rejection
                        .candidate()
                        .filter(candidate -> candidate.uniqueName().equals(uniqueName))
                        .isPresent())
                .min((a, b) -> Candidate.WINNER_FIRST.compare(
                        a.candidate().orElseThrow(), b.candidate().orElseThrow()));
    }

    /** One sentence that states why an accepted release wins its unique name. */
    public String rule(Candidate winner) {
        Optional<Rejection> next = runnerUp(winner.uniqueName());
        if (next.isEmpty()) {
            return "the only candidate for unique name " + PrintableText.plain(winner.uniqueName());
        }
        String runnerUp = "Release " + next.get().release();
        return next.get().reason() == RejectionReason.TIE_BROKEN_BY_NAME
                ? runnerUp + " also has priority " + winner.priority() + "; the binding name " + winner.binding()
                        + " sorts first"
                : "priority " + winner.priority() + " is the highest, above "
                        + next.get().candidate().orElseThrow().priority() + " of " + runnerUp;
    }

    /**
     * The unique names that have several candidates but none accepted, sorted. The winner was excluded and nothing
     * replaces it, so a release can disappear although no one removed it.
     */
    public List<String> absent() {
        return rejected.stream()
                .filter(Rejection::isLostToOwnName)
                .flatMap(rejection -> rejection.candidate().stream())
                .map(Candidate::uniqueName)
                .distinct()
                .filter(uniqueName -> accepted(uniqueName).isEmpty())
                .sorted(ObjectKey::compareBytes)
                .toList();
    }

    /**
     * Returns an equal value that reuses the equal parts of another. Two resolutions of one target are mostly equal.
     */
    TargetResolution sharing(TargetResolution other) {
        return new TargetResolution(
                target,
                sharing(accepted, other.accepted, Candidate::binding),
                sharing(rejected, other.rejected, Rejection::binding));
    }

    private static <T> List<T> sharing(List<T> parts, List<T> others, Function<T, ObjectKey> key) {
        if (parts.equals(others)) {
            return others;
        }
        Map<ObjectKey, T> known = HashMap.newHashMap(others.size());
        others.forEach(other -> known.put(key.apply(other), other));
        return parts.stream()
                .map(part -> {
                    T other = known.getOrDefault(key.apply(part), part);
                    return part.equals(other) ? other : part;
                })
                .toList();
    }
}
