package io.fleetgate.cluster.config;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.PodSecurityMode;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenantPolicy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tenancy settings. All processes of an installation must use the same values. */
public final class TenancySettings {

    public static final Setting TENANCY = new Setting(
            "tenancy",
            "single|multi",
            "single",
            "Tenancy mode. With multi, configs and Targets write only to the operator's namespace and to namespaces with a valid"
                    + " handoff marker, and the webhook watches tenants.");

    public static final Setting SUBJECT = new Setting(
            "tenant-subject",
            "NAMESPACE/NAME",
            "",
            "ServiceAccount that a handoff marker binds. Defaults to openbao-operator-controller in the operator's namespace.");

    public static final Setting DELEGATE = new Setting(
            "tenant-delegate",
            "NAMESPACE/NAME",
            "",
            "ServiceAccount that the provisioner impersonates. Defaults to fleetgate-tenant-delegate in the operator's namespace.");

    public static final Setting PROTECTED = new Setting(
            "protected-namespaces",
            "NAME[*],...",
            "kube-*,default,openshift*,gke-*",
            "Namespaces that no tenant may target, in addition to the operator's namespace and the trusted namespaces.");

    public static final Setting POD_SECURITY = new Setting(
            "pod-security-mode",
            "enforce|external",
            "enforce",
            "Default Pod Security mode for tenants: enforce keeps the labels at restricted, external leaves them to the platform.");

    public static final List<Setting> ALL = List.of(TENANCY, SUBJECT, DELEGATE, PROTECTED, POD_SECURITY);

    private TenancySettings() {}

    /** Parses the settings. Namespaces that are trusted for configs are also trusted for tenants. */
    public static TenantPolicy policy(SettingValues values, ScopePolicy scope) {
        try {
            return policy(values, scope, PodNamespace.in(PodNamespace.FILE));
        } catch (IOException e) {
            values.refuse(
                    TENANCY.name(),
                    "needs the namespace of this process, and " + PodNamespace.FILE + " cannot be read");
            return TenantPolicy.DEFAULT;
        }
    }

    /** Parses the settings for an installation in the namespace {@code own}. */
    public static TenantPolicy policy(SettingValues values, ScopePolicy scope, String own) {
        boolean isMulti =
                values.oneOf(TENANCY.name(), List.of("single", "multi")).equals("multi");
        ObjectKey subject = account(values, SUBJECT)
                .orElse(new ObjectKey(own, TenantPolicy.DEFAULT.subject().name()));
        return new TenantPolicy(
                isMulti ? new Tenancy.Multi(own, subject) : new Tenancy.Single(),
                scope.trusted(),
                protectedNamespaces(values, own),
                PodSecurityMode.find(values.oneOf(POD_SECURITY.name(), List.of("enforce", "external")))
                        .orElse(PodSecurityMode.ENFORCE),
                subject,
                account(values, DELEGATE)
                        .orElse(new ObjectKey(
                                own, TenantPolicy.DEFAULT.delegate().name())));
    }

    private static Set<String> protectedNamespaces(SettingValues values, String own) {
        Set<String> patterns = values.set(PROTECTED.name());
        for (String pattern : patterns) {
            if (!DnsLabel.isValid(pattern.replaceFirst("\\*$", "x"))) {
                values.refuse(
                        PROTECTED.name(),
                        "contains '" + pattern + "', which is neither a namespace name nor a prefix followed by *");
            }
        }
        return Stream.concat(patterns.stream(), Stream.of(own)).collect(Collectors.toUnmodifiableSet());
    }

    private static Optional<ObjectKey> account(SettingValues values, Setting setting) {
        String text = values.text(setting.name());
        String[] parts = text.split("/", -1);
        if (parts.length == 2 && DnsLabel.isValid(parts[0]) && DnsSubdomain.isValid(parts[1])) {
            return Optional.of(new ObjectKey(parts[0], parts[1]));
        }
        if (!text.isEmpty()) {
            values.refuse(setting.name(), "must be NAMESPACE/NAME of a ServiceAccount");
        }
        return Optional.empty();
    }
}
