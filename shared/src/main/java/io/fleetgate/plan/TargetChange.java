package io.fleetgate.plan;

import io.fleetgate.object.ObjectKey;
import io.fleetgate.resolver.Candidate;
import io.fleetgate.rollout.TargetResolution;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What happens to a target, named by the gravest thing that does: losing before switching before gaining. */
public enum TargetChange {
    /** Some unique name is no longer deployed. */
    LOSE,
    /** Some unique name is deployed from another release. */
    SWITCH,
    /** Some unique name is deployed that was not. */
    GAIN,
    /** The same releases are deployed. */
    UNCHANGED;

    static TargetChange of(TargetResolution before, TargetResolution after) {
        Map<String, ObjectKey> was = deployed(before);
        Map<String, ObjectKey> is = deployed(after);
        if (!is.keySet().containsAll(was.keySet())) {
            return LOSE;
        }
        if (!is.entrySet().containsAll(was.entrySet())) {
            return SWITCH;
        }
        return is.size() == was.size() ? UNCHANGED : GAIN;
    }

    private static Map<String, ObjectKey> deployed(TargetResolution resolution) {
        return resolution.accepted().stream().collect(Collectors.toMap(Candidate::uniqueName, Candidate::release));
    }

    /** The spelling used in plans: lower case. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
