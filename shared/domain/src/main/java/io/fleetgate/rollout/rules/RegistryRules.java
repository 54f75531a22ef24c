package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.text.GoDuration;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Rules for Registries: a webhook path needs a flavor, the scan interval is positive, and the hostname has no
 * credentials.
 */
final class RegistryRules {
    private static final CelRule FLAVOR = CelRule.of(
            CelRule.text("spec.webhookPath") + " == '' || " + CelRule.text("spec.flavor") + " != ''",
            "is required when spec.webhookPath is set; name the registry's flavor, such as zot, or remove webhookPath",
            "spec.flavor");
    private static final CelRule INTERVAL = CelRule.of(
            "%1$s == '' || %1$s.matches('^[+]?(([0-9]+([.][0-9]*)?|[.][0-9]+)([numµμ]?s|m|h))+$') && duration(%1$s) > duration('0s')"
                    .formatted(CelRule.text("spec.scanInterval")),
            "is not a duration greater than zero; write one such as 30s, 5m or 1h30m",
            "spec.scanInterval");
    private static final CelRule HOSTNAME = CelRule.of(
            "!" + CelRule.text("spec.hostname") + ".contains('@')",
            "contains a user name or a password; remove the credentials",
            "spec.hostname");

    private RegistryRules() {}

    static KindRules<RegistrySpec> of() {
        return KindRules.of(SolarKinds.REGISTRY)
                .always(Rule.REGISTRY_FLAVOR, RegistryRules::flavor, FLAVOR)
                .always(Rule.REGISTRY_SCAN_INTERVAL, RegistryRules::interval, INTERVAL)
                .always(Rule.REGISTRY_HOSTNAME, RegistryRules::hostname, HOSTNAME)
                .build();
    }

    private static void flavor(FleetObject<RegistrySpec> registry, Consumer<Problem> problems) {
        RegistrySpec spec = registry.spec();
        if (!spec.webhookPath().isEmpty() && spec.flavor().isEmpty()) {
            problems.accept(Problem.error(
                    "spec.flavor",
                    Reason.REQUIRED,
                    "is required when spec.webhookPath is set",
                    "name the registry's flavor, such as zot, or remove webhookPath"));
        }
    }

    /** The message omits the value because it may contain a password. */
    private static void hostname(FleetObject<RegistrySpec> registry, Consumer<Problem> problems) {
        if (RegistryAddress.holdsLogin(registry.spec().hostname())) {
            problems.accept(Problem.invalid(
                    "spec.hostname",
                    "contains a user name or a password, which any reader of the Registry can see; no chart is pushed to it",
                    "remove the credentials, and put them into the Secret that spec.solarSecretRef names"));
        }
    }

    private static void interval(FleetObject<RegistrySpec> registry, Consumer<Problem> problems) {
        String written = registry.spec().scanInterval();
        if (written.isEmpty()) {
            return;
        }
        Optional<Duration> interval = GoDuration.parse(written);
        if (interval.isEmpty() || !interval.get().isPositive()) {
            problems.accept(Problem.invalid(
                    "spec.scanInterval",
                    PrintableText.quoted(written) + " is not a duration greater than zero",
                    "write one such as 30s, 5m or 1h30m"));
        }
    }
}
