package io.fleetgate.cluster.config;

import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.templates.scope.ScopePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Settings that limit the namespaces a config can access. All processes of an installation must use the same values.
 */
public final class ScopeSettings {
    private static final Setting TRUSTED = new Setting(
            "trusted-namespaces",
            "NAME,...",
            "",
            "Namespaces whose HAProxyTemplateConfigs may watch cluster-wide and whose tenants may target other namespaces. "
                    + "Defaults to the pod's namespace, or fleetgate-system outside a cluster.");

    private static final Setting GRANTS = new Setting(
            "config-grants",
            "NAME:NAME,...",
            "",
            "Additional namespaces for untrusted configs. For example, shop:shop-edge gives configs in shop access to shop-edge.");

    private static final Setting RESTRICTS = new Setting(
            "restrict-to-own-namespace",
            "true|false",
            "true",
            "Prevent trusted configs, too, from writing outside their own namespace.");

    public static final List<Setting> ALL = List.of(TRUSTED, GRANTS, RESTRICTS);

    private ScopeSettings() {}

    /** Parses the settings. The trusted namespace defaults to the namespace of this process. */
    public static ScopePolicy policy(SettingValues values) {
        return policy(values, PodNamespace.FILE);
    }

    /**
     * Parses the settings for offline use. Ignores the pod's namespace, so that results do not depend on where it runs.
     */
    public static ScopePolicy policyOutsideOfACluster(SettingValues values) {
        Set<String> trusted = values.set(TRUSTED.name());
        return policy(values, trusted.isEmpty() ? Set.of(PodNamespace.OUTSIDE_OF_A_POD) : trusted);
    }

    static ScopePolicy policy(SettingValues values, Path namespaceFile) {
        Set<String> trusted = values.set(TRUSTED.name());
        return policy(values, trusted.isEmpty() ? own(values, namespaceFile) : trusted);
    }

    private static ScopePolicy policy(SettingValues values, Set<String> trusted) {
        trusted.forEach(namespace -> check(values, TRUSTED, namespace));
        return new ScopePolicy(trusted, grants(values), values.isTrue(RESTRICTS.name()));
    }

    private static Set<String> own(SettingValues values, Path namespaceFile) {
        try {
            return Set.of(PodNamespace.in(namespaceFile));
        } catch (IOException e) {
            values.refuse(TRUSTED.name(), "is not set, and " + namespaceFile + " cannot be read; name a namespace");
            return Set.of();
        }
    }

    private static Map<String, Set<String>> grants(SettingValues values) {
        Map<String, Set<String>> grants = new LinkedHashMap<>();
        for (String grant : values.set(GRANTS.name())) {
            int colon = grant.indexOf(':');
            if (colon < 0) {
                values.refuse(
                        GRANTS.name(), "has the invalid entry '" + grant + "'; use CONFIG_NAMESPACE:GRANTED_NAMESPACE");
            } else {
                String to = grant.substring(0, colon);
                String namespace = grant.substring(colon + 1);
                check(values, GRANTS, to);
                check(values, GRANTS, namespace);
                grants.computeIfAbsent(to, _ -> new LinkedHashSet<>()).add(namespace);
            }
        }
        return grants;
    }

    private static void check(SettingValues values, Setting setting, String namespace) {
        if (!DnsLabel.isValid(namespace)) {
            values.refuse(setting.name(), "contains '" + namespace + "', which is not a valid namespace name");
        }
    }
}
