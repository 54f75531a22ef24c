package io.fleetgate.webhook.config;

import io.fleetgate.admission.Feature;
import io.fleetgate.cluster.config.FeatureSettings;
import io.fleetgate.cluster.config.FleetSettings;
import io.fleetgate.cluster.config.ScopeSettings;
import io.fleetgate.cluster.config.TenancySettings;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.ParsedConfig;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenantPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the webhook process.
 *
 * @param registration the ValidatingWebhookConfiguration that must trust a replica before the replica is ready
 * @param managementListen the plain HTTP address for health and metrics; empty if off
 * @param kubeconfig empty for the default chain: KUBECONFIG, the Pod's ServiceAccount, the home directory
 * @param staleAfter the maximum cache staleness; beyond it, dependent requests are not decided
 * @param decisionTimeout the maximum time for one admission response; the caller's timeout may shorten it
 * @param impactTimeout the maximum part of that time for computing the impact on targets
 * @param dryRunTimeout the maximum time for one plan
 * @param disabled the features that their flags turn off
 * @param scope which namespaces and resources configs may access
 */
public record WebhookConfig(
        ListenAddress listen,
        ApiListener api,
        AccessConfig access,
        AdmissionConfig admission,
        StoreLocation store,
        CertificateSource certificates,
        Optional<String> registration,
        Optional<Path> kubeconfig,
        Optional<ListenAddress> managementListen,
        Duration staleAfter,
        Duration decisionTimeout,
        Duration impactTimeout,
        Duration dryRunTimeout,
        RulesLocation rules,
        Set<Feature> disabled,
        RolloutPolicy rollout,
        ScopePolicy scope,
        TenantPolicy tenants,
        HaproxyChoice haproxy,
        boolean logsAsJson) {

    private static final String DIRECTORY = "dir:";

    /** Every setting, in the order of the help text. */
    public static final List<Setting> SETTINGS = List.of(
            new Setting("listen", "HOST:PORT", "127.0.0.1:8443", "HTTPS listen address. Port 0 picks a free port."),
            new Setting(
                    "store",
                    "cluster|dir:PATH",
                    "cluster",
                    "Source of the fleet: an API server (list and watch only), or a directory of YAML files."),
            new Setting(
                    "cert-dir",
                    "DIR",
                    "fleetgate-certs",
                    "Directory with tls.crt, tls.key and ca.crt. They are reloaded when they change."),
            new Setting(
                    "cert-mode",
                    "issue|mounted",
                    "issue",
                    "What to do if --cert-dir is empty. issue: generate a CA and a certificate there. mounted: wait for the files; until then the process is live but not ready."),
            new Setting(
                    "server-names",
                    "NAME,...",
                    "",
                    "DNS names and IP addresses that the certificate must cover. Loopback is added unless the certificate is mounted."),
            new Setting(
                    "registration",
                    "NAME",
                    "",
                    "The ValidatingWebhookConfiguration that calls this process. Its secret path authenticates the API server, and readiness requires that its caBundle trusts the serving certificate."),
            FleetSettings.KUBECONFIG,
            new Setting(
                    "management-listen",
                    "HOST:PORT|off",
                    "",
                    "Plain HTTP address for health and metrics (default off with a directory, 127.0.0.1:9443 with a cluster)."),
            FleetSettings.STALE_AFTER,
            AdmissionConfig.ENABLED,
            AdmissionConfig.CLIENT_CA,
            AdmissionConfig.RENDER_SECRETS,
            ApiListener.LISTEN,
            AccessConfig.AUTH,
            AccessConfig.AUDIENCES,
            AccessConfig.RATE,
            AccessConfig.CONCURRENCY,
            new Setting(
                    "decision-timeout",
                    "DURATION",
                    "2s",
                    "Maximum time for one /validate response. The caller's timeout may shorten it."),
            new Setting(
                    "impact-timeout",
                    "DURATION",
                    "1s",
                    "Maximum time to compute a change's impact on targets, capped at half of the remaining response time. On timeout, a"
                            + " warning is returned, or no decision if a rule could deny the change for its impact.",
                    List.of("consequence-timeout")),
            new Setting("dry-run-timeout", "DURATION", "10s", "Maximum time for one /v1/dry-run plan."),
            new Setting(
                    "rules",
                    "FILE",
                    "",
                    "File with the rule modes, reloaded when it changes. Without it, every rule has its default mode."),
            new Setting(
                    "rules-config-map",
                    "NAMESPACE/NAME",
                    "",
                    "ConfigMap with the rule modes under the key rules.yaml, reloaded when it changes. An alternative to --rules."),
            FeatureSettings.ROLLOUTS,
            FeatureSettings.TEMPLATES,
            FleetSettings.RESOLVER_FALLBACK,
            FleetSettings.REGISTRY_BINDING_STRICT,
            ScopeSettings.ALL.get(0),
            ScopeSettings.ALL.get(1),
            ScopeSettings.ALL.get(2),
            TenancySettings.TENANCY,
            TenancySettings.SUBJECT,
            TenancySettings.DELEGATE,
            TenancySettings.PROTECTED,
            TenancySettings.POD_SECURITY,
            HaproxyChoice.SETTINGS.get(0),
            HaproxyChoice.SETTINGS.get(1),
            new Setting("log-format", "text|json", "text", "Log format. Logs are written to standard error."));

    /** Returns the configuration or all of its problems. The map has a value for every setting. */
    public static ParsedConfig<WebhookConfig> from(Map<String, String> given) {
        SettingValues values = new SettingValues(given);
        ListenAddress listen = values.address("listen");
        StoreLocation store = store(values);
        Optional<ListenAddress> management = management(values, store);
        Duration staleAfter = FleetSettings.staleAfter(values);
        Duration decisionTimeout = values.duration("decision-timeout");
        Duration impactTimeout = values.duration("impact-timeout");
        Duration dryRunTimeout = values.duration("dry-run-timeout");
        RulesLocation rules = RulesLocation.of(values, store);
        Set<Feature> disabled = disabled(values, store);
        RolloutPolicy rollout = FleetSettings.rollout(values);
        ScopePolicy scope = ScopeSettings.policy(values);
        TenantPolicy tenants = TenancySettings.policy(values, scope);
        HaproxyChoice haproxy = HaproxyChoice.of(values);
        boolean logsAsJson = values.oneOf("log-format", List.of("text", "json")).equals("json");
        CertificateSource certificates = CertificateSource.of(values);
        Optional<String> registration = registration(values, store);
        AccessConfig access = AccessConfig.of(values, store);
        ApiListener api = ApiListener.of(values, listen, access);
        AdmissionConfig admission = AdmissionConfig.of(values, listen, store, api);
        if (!admission.isEnabled() && registration.isPresent()) {
            values.refuse("registration", "needs /validate; remove either this flag or --admission=false");
        }
        return values.check(() -> new WebhookConfig(
                listen,
                api,
                access,
                admission,
                store,
                certificates,
                registration,
                FleetSettings.kubeconfig(values),
                management,
                staleAfter,
                decisionTimeout,
                impactTimeout,
                dryRunTimeout,
                rules,
                disabled,
                rollout,
                scope,
                tenants,
                haproxy,
                logsAsJson));
    }

    /** The disabled features, including tenants if they are not read. A directory store always reads them. */
    public Set<Feature> unread() {
        Set<Feature> unread = EnumSet.noneOf(Feature.class);
        unread.addAll(disabled);
        if (store instanceof StoreLocation.Cluster && tenants.tenancy() instanceof Tenancy.Single) {
            unread.add(Feature.TENANTS);
        }
        return unread;
    }

    private static Set<Feature> disabled(SettingValues values, StoreLocation store) {
        for (Setting setting : FeatureSettings.ALL) {
            if (store instanceof StoreLocation.Directory
                    && values.text(setting.name()).equals("false")) {
                values.refuse(setting.name(), "needs --store=cluster; remove the objects from the directory instead");
            }
        }
        return FeatureSettings.disabled(values);
    }

    private static StoreLocation store(SettingValues values) {
        String text = values.text("store");
        if (text.startsWith(DIRECTORY) && text.length() > DIRECTORY.length()) {
            return new StoreLocation.Directory(Path.of(text.substring(DIRECTORY.length())));
        }
        if (!text.equals("cluster")) {
            values.refuse("store", "must be cluster or dir:PATH");
        }
        return new StoreLocation.Cluster();
    }

    private static Optional<String> registration(SettingValues values, StoreLocation store) {
        Optional<String> name = values.optional("registration");
        if (name.isPresent() && !(store instanceof StoreLocation.Cluster && DnsSubdomain.isValid(name.get()))) {
            values.refuse(
                    "registration", "must be the name of a ValidatingWebhookConfiguration, and needs --store=cluster");
        }
        return name;
    }

    private static Optional<ListenAddress> management(SettingValues values, StoreLocation store) {
        boolean isDefault = values.text("management-listen").isEmpty();
        return isDefault && store instanceof StoreLocation.Cluster
                ? Optional.of(new ListenAddress("127.0.0.1", 9443))
                : values.optionalAddress("management-listen");
    }
}
