package io.fleetgate.templates.rules;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.api.haptic.TemplateConfigDefaults;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.templates.watched.watch.ParsedWatches;
import io.fleetgate.templates.watched.watch.WatchParser;
import java.util.List;
import java.util.function.Consumer;

/** Validates the structure of a config after applying defaults. */
public final class ConfigStructure {
    private ConfigStructure() {}

    public static void check(FleetObject<HAProxyTemplateConfigSpec> config, Consumer<Problem> problems) {
        HAProxyTemplateConfigSpec spec = TemplateConfigDefaults.fill(config.spec(), config.namespace());
        checkPurpose(spec, problems);
        if (WatchParser.parse(spec, config.namespace()) instanceof ParsedWatches.Invalid(List<Problem> found)) {
            found.forEach(problems);
        }
        TemplateStructure.check(spec, problems);
        ProxySettings.check(spec, problems);
        TestStructure.check(spec, problems);
    }

    private static void checkPurpose(HAProxyTemplateConfigSpec spec, Consumer<Problem> problems) {
        if (spec.watchedResources().isEmpty()
                && spec.k8sResources().isEmpty()
                && spec.haproxyConfig().template().isEmpty()) {
            problems.accept(Problem.error(
                    "spec",
                    Reason.REQUIRED,
                    "neither watches nor renders anything",
                    "set watchedResources, k8sResources or haproxyConfig"));
        }
    }
}
