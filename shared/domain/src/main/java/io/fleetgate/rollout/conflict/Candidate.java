package io.fleetgate.rollout.conflict;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.rollout.content.ReleaseContent;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A bound release that competes on a target.
 *
 * @param binding the ReleaseBinding; unique among the candidates of a target
 * @param uniqueName the release's unique name, or its component's name; never empty
 * @param labels the Release's labels, which the anti-affinity of other releases is matched against
 * @param antiAffinity null if the release has none
 */
public record Candidate(
        ObjectKey binding,
        ObjectKey release,
        String uniqueName,
        int priority,
        Map<String, String> labels,
        @Nullable ParsedSelector antiAffinity,
        ReleaseContent content) {

    /** Sorts by descending priority, then bytewise by the binding's {@code namespace/name}. */
    public static final Comparator<Candidate> WINNER_FIRST =
            Comparator.comparingInt(Candidate::priority).reversed().thenComparing(Candidate::binding);

    /** The same candidate with other content. */
    public Candidate with(ReleaseContent other) {
        return new Candidate(binding, release, uniqueName, priority, labels, antiAffinity, other);
    }
}
