package io.fleetgate.rollout.impact;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.Count;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.content.ReleaseContent;
import java.util.EnumSet;
import java.util.Set;

/** The targets on which the application of one unique name is uninstalled and installed again, for one cause. */
public record Reinstall(String uniqueName, Cause cause, Set<ObjectKey> targets) {
    /** What changes so that Flux cannot upgrade in place. */
    public enum Cause {
        COMPONENT("Component"),
        TARGET_NAMESPACE("targetNamespace"),
        CHART("chart name");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    /** Why Flux cannot upgrade one content to the next in place; empty if it can. */
    static Set<Cause> causes(ReleaseContent old, ReleaseContent next) {
        Set<Cause> causes = EnumSet.noneOf(Cause.class);
        // The name of the Component is part of the name of the Helm release.
        if (!old.component().equals(next.component())) {
            causes.add(Cause.COMPONENT);
        }
        if (!old.settings().targetNamespace().equals(next.settings().targetNamespace())) {
            causes.add(Cause.TARGET_NAMESPACE);
        }
        // A version without an entrypoint is never rendered, so its chart name cannot be compared.
        String from = chartName(old.chart());
        String to = chartName(next.chart());
        if (!from.isEmpty() && !to.isEmpty() && !from.equals(to)) {
            causes.add(Cause.CHART);
        }
        return causes;
    }

    /** The chart's {@code helm.name}, or else the last path segment of its repository. */
    static String chartName(ReleaseContent.Chart chart) {
        if (!chart.helmName().isEmpty()) {
            return chart.helmName();
        }
        String repository = RegistryAddress.normal(chart.repository());
        return repository.substring(repository.lastIndexOf('/') + 1);
    }

    /** The warning. It names no targets, releases or values, because admission does not know what the caller may read. */
    public Problem problem() {
        return Problem.warning(
                "",
                Reason.TARGETS_REINSTALL,
                "uninstalls and reinstalls " + PrintableText.plain(uniqueName) + " on "
                        + Count.of(targets.size(), "target") + " because its " + cause.text + " changes",
                "keep the " + cause.text + " to upgrade in place, or back up its data and expect downtime");
    }
}
