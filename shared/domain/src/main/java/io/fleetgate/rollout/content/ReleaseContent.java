package io.fleetgate.rollout.content;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.HelmChart;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.ResourceAccess;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a Release installs on every target that accepts it. It has no influence on which Release wins.
 *
 * @param version the tag of the ComponentVersion, or its name if it has no tag
 */
public record ReleaseContent(
        ObjectKey componentVersion, String component, String version, Chart chart, ReleaseSettings settings) {

    /**
     * The entrypoint of the ComponentVersion.
     *
     * @param helmName the name in the chart's metadata, if the ComponentVersion states it
     * @param defaults the values that the ComponentVersion gives the chart
     */
    public record Chart(String repository, String tag, boolean isInsecure, String helmName, String defaults) {
        /** The entrypoint is missing, or the caller may not read it. */
        public static final Chart UNKNOWN = new Chart("", "", false, "", "");

        public static Chart of(ComponentVersionSpec version) {
            ResourceAccess chart = version.resources().get(version.entrypoint().resourceName());
            return chart == null ? UNKNOWN : of(chart.repository(), chart.tag(), chart.insecure(), chart.helm());
        }

        public static Chart of(String repository, String tag, boolean isInsecure, @Nullable HelmChart helm) {
            return helm == null
                    ? new Chart(repository, tag, isInsecure, "", "")
                    : new Chart(repository, tag, isInsecure, helm.name(), helm.valuesTemplate());
        }
    }

    public static ReleaseContent of(ReleaseSpec release, FleetObject<ComponentVersionSpec> version) {
        return new ReleaseContent(
                version.key(),
                version.spec().componentRef().name(),
                versionOf(version),
                Chart.of(version.spec()),
                ReleaseSettings.of(release));
    }

    /** The tag of a ComponentVersion, or else its name. */
    public static String versionOf(FleetObject<ComponentVersionSpec> version) {
        return version.spec().tag().isEmpty() ? version.name() : version.spec().tag();
    }

    /** Whether component and chart are known. They are not after {@link #withoutComponentVersion}. */
    public boolean showsComponentVersion() {
        return !component.isEmpty();
    }

    /** The settings that differ. Other defaults in the ComponentVersion count as other values. */
    public List<ReleaseSettings.Difference> settingsDifferences(ReleaseContent next) {
        List<ReleaseSettings.Difference> differences = new ArrayList<>(settings.differences(next.settings));
        if (showsComponentVersion()
                && next.showsComponentVersion()
                && !chart.defaults().equals(next.chart.defaults())
                && CanonicalJson.areEqual(settings.values(), next.settings.values())) {
            differences.addFirst(
                    new ReleaseSettings.Difference(ReleaseSettings.VALUES, settings.values(), next.settings.values()));
        }
        return List.copyOf(differences);
    }

    /** The content that the Release alone reveals. The name of the ComponentVersion stands for the version. */
    public ReleaseContent withoutComponentVersion() {
        return new ReleaseContent(componentVersion, "", componentVersion.name(), Chart.UNKNOWN, settings);
    }
}
