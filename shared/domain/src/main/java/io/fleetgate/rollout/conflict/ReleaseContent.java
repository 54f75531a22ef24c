package io.fleetgate.rollout.conflict;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.ObjectKey;

/**
 * What a Release installs on every target that accepts it. It has no influence on which Release wins.
 *
 * @param version the tag of the ComponentVersion, or its name if it has no tag
 * @param values the Helm values; a missing node if there are none
 */
public record ReleaseContent(
        ObjectKey componentVersion,
        String component,
        String version,
        Chart chart,
        JsonNode values,
        String targetNamespace) {

    /**
     * The entrypoint of the ComponentVersion.
     *
     * @param defaults the values that the ComponentVersion gives the chart
     */
    public record Chart(String repository, String tag, boolean isInsecure, String defaults) {

        /** The entrypoint is missing, or the caller may not read it. */
        public static final Chart UNKNOWN = new Chart("", "", false, "");
    }

    /** Whether component and chart are known. They are not after {@link #withoutComponentVersion}. */
    public boolean showsComponentVersion() {
        return !component.isEmpty();
    }

    /** The content that the Release alone reveals. The name of the ComponentVersion stands for the version. */
    public ReleaseContent withoutComponentVersion() {
        return new ReleaseContent(
                componentVersion, "", componentVersion.name(), Chart.UNKNOWN, values, targetNamespace);
    }
}
