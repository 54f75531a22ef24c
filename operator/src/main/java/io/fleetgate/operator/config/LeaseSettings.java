package io.fleetgate.operator.config;

import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.operator.runtime.leader.LeaseConfig;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The flags of leader election. */
final class LeaseSettings {
    static final List<Setting> SETTINGS = List.of(
            new Setting(
                    "leader-elect", "true|false", "true", "Enable leader election. With false, run only one replica."),
            new Setting(
                    "lease-namespace",
                    "NAME",
                    "",
                    "Namespace of the leader election Lease. Defaults to the pod's namespace, or outside a pod to"
                            + " fleetgate-system."),
            new Setting(
                    "lease-name",
                    "NAME",
                    "",
                    "Name of the Lease. Defaults to fleetgate-operator, or fleetgate-provisioner for tenants."),
            new Setting(
                    "lease-duration",
                    "DURATION",
                    "15s",
                    "How long other replicas wait before they replace a dead leader; whole seconds, at most 5m. The leader stops writing"
                            + " when 8/15 of this time has passed since its last renewal."),
            new Setting(
                    "lease-renew-deadline",
                    "DURATION",
                    "10s",
                    "How long the leader tries to renew before it gives up. Must be shorter than the lease duration."),
            new Setting(
                    "lease-retry-period",
                    "DURATION",
                    "2s",
                    "Interval between renewals. At most a quarter of the lease duration."));

    private static final double JITTER_FACTOR = 1.2;
    private static final int RETRIES = 4;

    private LeaseSettings() {}

    /** Empty if leader election is disabled. */
    static Optional<LeaseConfig> of(SettingValues values) {
        boolean isElected = values.isTrue("leader-elect");
        LeaseConfig config = new LeaseConfig(
                values.optional("lease-namespace"),
                name(values),
                values.duration("lease-duration"),
                values.duration("lease-renew-deadline"),
                values.duration("lease-retry-period"));
        checkNames(values, config.namespace(), config.name());
        checkTimes(values, config.duration(), config.renewDeadline(), config.retryPeriod());
        return isElected ? Optional.of(config) : Optional.empty();
    }

    private static String name(SettingValues values) {
        String usual = values.set("controllers").contains(ControllerName.TENANTS.toString())
                ? "fleetgate-provisioner"
                : "fleetgate-operator";
        return values.optional("lease-name").orElse(usual);
    }

    private static void checkNames(SettingValues values, Optional<String> namespace, String name) {
        if (!DnsLabel.isValid(name)) {
            values.refuse("lease-name", "must be a DNS label");
        }
        if (namespace.isPresent() && !DnsLabel.isValid(namespace.get())) {
            values.refuse("lease-namespace", "must be a DNS label");
        }
    }

    /** Durations that are not positive were already rejected and are not compared. */
    private static void checkTimes(
            SettingValues values, Duration duration, Duration renewDeadline, Duration retryPeriod) {
        if (duration.toMillis() % 1000 != 0) {
            values.refuse("lease-duration", "must be whole seconds: a Lease cannot store fractions");
        }
        if (duration.compareTo(LeaseConfig.LONGEST) > 0) {
            values.refuse(
                    "lease-duration", "must be at most 5m: nothing is reconciled for this long when a leader dies");
        }
        if (duration.isPositive() && renewDeadline.compareTo(duration) >= 0) {
            values.refuse(
                    "lease-renew-deadline",
                    "must be shorter than --lease-duration=" + values.text("lease-duration")
                            + ": a leader must give up before another replica takes over");
        }
        if (renewDeadline.isPositive() && retryPeriod.toMillis() * JITTER_FACTOR >= renewDeadline.toMillis()) {
            values.refuse(
                    "lease-retry-period",
                    "multiplied by 1.2 must be shorter than --lease-renew-deadline="
                            + values.text("lease-renew-deadline"));
        }
        if (duration.isPositive() && retryPeriod.multipliedBy(RETRIES).compareTo(duration) > 0) {
            values.refuse(
                    "lease-retry-period",
                    "must be at most a quarter of --lease-duration=" + values.text("lease-duration")
                            + ", so that one failed renewal does not stop writes");
        }
    }
}
