package io.fleetgate.templates.rules;

import io.fleetgate.api.haptic.ControllerSettings;
import io.fleetgate.api.haptic.DataplaneSettings;
import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.FieldProblems;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.text.GoDuration;
import io.fleetgate.core.text.PrintableText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the settings for a running HAProxy. They are only stored for the author, but invalid values are still
 * rejected.
 */
final class ProxySettings {
    private static final int MAX_PORT = 65_535;
    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR");

    private final Consumer<Problem> problems;

    private ProxySettings(Consumer<Problem> problems) {
        this.problems = problems;
    }

    /** @param spec with defaults applied */
    static void check(HAProxyTemplateConfigSpec spec, Consumer<Problem> problems) {
        ProxySettings settings = new ProxySettings(problems);
        settings.podLabels(spec);
        settings.lease(spec.controller().leaderElection());
        settings.atLeastZero(
                spec.controller().configPublishing().compressionThreshold(),
                "spec.controller.configPublishing.compressionThreshold");
        if (!spec.logging().level().isEmpty()) {
            FieldProblems.requireOneOf(
                    spec.logging().level().toUpperCase(Locale.ROOT), LEVELS, "spec.logging.level", problems);
        }
        settings.dataplane(spec.dataplane());
        settings.duration(spec.templatingSettings().renderTimeout(), "spec.templatingSettings.renderTimeout");
    }

    private void podLabels(HAProxyTemplateConfigSpec spec) {
        spec.podSelector().matchLabels().forEach((key, value) -> {
            if (value.isEmpty()) {
                problems.accept(Problem.invalid(
                        FieldName.below("spec.podSelector.matchLabels", key),
                        "has an empty value",
                        "set a value, or remove the label"));
            }
        });
    }

    private void lease(ControllerSettings.LeaderElection election) {
        String path = "spec.controller.leaderElection";
        Optional<Duration> lease = duration(election.leaseDuration(), path + ".leaseDuration");
        Optional<Duration> renew = duration(election.renewDeadline(), path + ".renewDeadline");
        Optional<Duration> retry = duration(election.retryPeriod(), path + ".retryPeriod");
        longer(lease, "leaseDuration", renew, "renewDeadline");
        longer(renew, "renewDeadline", retry, "retryPeriod");
    }

    private void longer(Optional<Duration> longer, String name, Optional<Duration> shorter, String other) {
        if (longer.isPresent() && shorter.isPresent() && longer.get().compareTo(shorter.get()) <= 0) {
            problems.accept(Problem.invalid(
                    "spec.controller.leaderElection." + name,
                    "must be longer than " + other,
                    "increase it, or decrease " + other));
        }
    }

    private void dataplane(DataplaneSettings dataplane) {
        String path = "spec.dataplane";
        Integer port = dataplane.port();
        if (port != null && (port < 1 || port > MAX_PORT)) {
            problems.accept(Problem.invalid(
                    path + ".port",
                    "is " + port + ", which is not a valid port",
                    "write a number from 1 to " + MAX_PORT));
        }
        duration(dataplane.minDeploymentInterval(), path + ".minDeploymentInterval");
        duration(dataplane.driftPreventionInterval(), path + ".driftPreventionInterval");
        duration(dataplane.deploymentTimeout(), path + ".deploymentTimeout");
        atLeastZero(dataplane.maxParallel(), path + ".maxParallel");
        atLeastZero(dataplane.rawPushThreshold(), path + ".rawPushThreshold");
    }

    private Optional<Duration> duration(String text, String path) {
        Optional<Duration> duration = GoDuration.parse(text).filter(parsed -> !parsed.isNegative());
        if (duration.isEmpty()) {
            problems.accept(Problem.invalid(
                    path, PrintableText.quoted(text) + " is not a duration", "write it as 30s, 5m or 1h30m"));
        }
        return duration;
    }

    private void atLeastZero(@Nullable Number number, String path) {
        if (number != null && number.longValue() < 0) {
            problems.accept(Problem.invalid(path, "is " + number, "write a number that is not negative"));
        }
    }
}
