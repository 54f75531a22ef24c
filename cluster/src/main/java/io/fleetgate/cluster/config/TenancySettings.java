package io.fleetgate.cluster.config;

import io.fleetgate.object.ObjectKey;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.text.DnsLabel;
import io.fleetgate.text.DnsSubdomain;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The settings that say whether namespaces have to be handed over; the same for every process of an installation. */
public final class TenancySettings {
    public static final Setting TENANCY = new Setting(
            "tenancy",
            "single|multi",
            "single",
            "With multi, configs apply nothing into a namespace without a valid handoff marker; the operator's own needs none.");
    public static final Setting SUBJECT = new Setting(
            "tenant-subject",
            "NAMESPACE/NAME",
            "",
            "The ServiceAccount that a handoff marker binds; without it openbao-operator-controller of the operator's namespace.");

    private TenancySettings() {}

    /** What the settings say. */
    public static Tenancy tenancy(SettingValues values) {
        if (!values.oneOf(TENANCY.name(), List.of("single", "multi")).equals("multi")) {
            return new Tenancy.Single();
        }
        try {
            String own = PodNamespace.in(PodNamespace.FILE);
            return new Tenancy.Multi(own, subject(values).orElse(new ObjectKey(own, "openbao-operator-controller")));
        } catch (IOException e) {
            values.refuse(
                    TENANCY.name(),
                    "needs the namespace of this process, and " + PodNamespace.FILE + " cannot be read");
            return new Tenancy.Single();
        }
    }

    private static Optional<ObjectKey> subject(SettingValues values) {
        String text = values.text(SUBJECT.name());
        String[] parts = text.split("/", -1);
        if (parts.length == 2 && DnsLabel.isValid(parts[0]) && DnsSubdomain.isValid(parts[1])) {
            return Optional.of(new ObjectKey(parts[0], parts[1]));
        }
        if (!text.isEmpty()) {
            values.refuse(SUBJECT.name(), "must be NAMESPACE/NAME of a ServiceAccount");
        }
        return Optional.empty();
    }
}
