package io.fleetgate.operator.config;

import io.fleetgate.certs.pem.PemCertificates;
import io.fleetgate.certs.pem.PemContent;
import io.fleetgate.core.text.GoDuration;
import io.fleetgate.operator.oci.TokenServers;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.oci.http.WebAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the operator does in OCI registries, and how it reaches them.
 *
 * @param renderer how release charts are named; empty if another renderer executes RenderTasks
 * @param tagGracePeriod how long the tag of an unused chart is kept; empty if tags are never deleted
 */
public record RegistrySettings(
        Optional<ChartNaming> renderer, Optional<Duration> tagGracePeriod, TokenServers tokenServers, Network network) {

    private static final Setting RENDERER = new Setting(
            "renderer",
            "true|false",
            "true",
            "Build and push the charts of RenderTasks, as part of the rendertask controller. Set it to false if you run your own renderer.");
    private static final Setting CHART_NAMES = new Setting(
            "release-chart-names",
            "constant|per-release",
            "constant",
            "The name in Chart.yaml of release charts. With per-release, as in SolAr, the application is reinstalled when another Release replaces the current one.");
    private static final Setting DELETE_TAGS =
            new Setting("delete-tags", "true|false", "true", "Delete the tag of a chart that no Target uses any more.");
    private static final Setting GRACE_PERIOD = new Setting(
            "tag-grace-period",
            "DURATION",
            "1h",
            "How long the tag of an unused chart is kept. With 0s, it is deleted immediately.");
    private static final Setting TOKEN_SERVERS = new Setting(
            "token-servers",
            "HOST,...",
            "",
            "Token servers that may receive registry credentials, in addition to those in the registry's own domain.");
    private static final Setting CA = new Setting(
            "registry-ca",
            "FILE",
            "",
            "PEM file with CA certificates that are trusted for registries in addition to the public ones.");
    private static final Setting PROXY = new Setting(
            "registry-proxy",
            "URL",
            "",
            "HTTP proxy for requests to registries, such as http://proxy.example.com:3128.");
    private static final Setting NO_PROXY = new Setting(
            "registry-no-proxy",
            "HOST,...",
            "",
            "Hosts that are reached without the proxy, including their subdomains.");

    static final List<Setting> SETTINGS =
            List.of(RENDERER, CHART_NAMES, DELETE_TAGS, GRACE_PERIOD, TOKEN_SERVERS, CA, PROXY, NO_PROXY);

    private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
    private static final Pattern PROXY_URL = Pattern.compile("https?://[^/?#@]+/?");

    static RegistrySettings of(SettingValues values) {
        boolean isConstant = values.oneOf(CHART_NAMES.name(), List.of("constant", "per-release"))
                .equals("constant");
        Duration gracePeriod = gracePeriod(values);
        return new RegistrySettings(
                values.isTrue(RENDERER.name())
                        ? Optional.of(isConstant ? ChartNaming.CONSTANT : ChartNaming.PER_RELEASE)
                        : Optional.empty(),
                values.isTrue(DELETE_TAGS.name()) ? Optional.of(gracePeriod) : Optional.empty(),
                new TokenServers(hosts(values, TOKEN_SERVERS, UnaryOperator.identity())),
                new Network(
                        authorities(values),
                        proxy(values),
                        hosts(values, NO_PROXY, host -> host.replaceFirst("^\\*?\\.", ""))));
    }

    private static Duration gracePeriod(SettingValues values) {
        Optional<Duration> period =
                GoDuration.parse(values.text(GRACE_PERIOD.name())).filter(given -> !given.isNegative());
        if (period.isEmpty()) {
            values.refuse(GRACE_PERIOD.name(), "must be a duration such as 0s, 30m or 24h");
        }
        return period.orElse(Duration.ZERO);
    }

    private static Set<String> hosts(SettingValues values, Setting setting, UnaryOperator<String> normalize) {
        Set<String> hosts =
                values.set(setting.name()).stream().map(normalize).collect(Collectors.toCollection(LinkedHashSet::new));
        for (String host : hosts) {
            if (!HOST.matcher(host).matches()) {
                values.refuse(
                        setting.name(),
                        "contains '" + host
                                + "', which is not a lower-case host name; write it without scheme, port and path");
            }
        }
        return hosts;
    }

    private static List<X509Certificate> authorities(SettingValues values) {
        String file = values.text(CA.name());
        if (file.isEmpty()) {
            return List.of();
        }
        try {
            switch (PemCertificates.read(Files.readString(Path.of(file), StandardCharsets.ISO_8859_1))) {
                case PemContent.Decoded<List<X509Certificate>>(var certificates) -> {
                    return certificates;
                }
                case PemContent.Unreadable<List<X509Certificate>>(String message, String fix) ->
                    values.refuse(CA.name(), message + "; " + fix);
            }
        } catch (IOException _) {
            values.refuse(CA.name(), "cannot be read; set it to the path of a PEM file with the CA certificate");
        }
        return List.of();
    }

    private static Optional<URI> proxy(SettingValues values) {
        String url = values.text(PROXY.name());
        Optional<URI> proxy =
                Optional.of(url).filter(PROXY_URL.asMatchPredicate()).flatMap(WebAddress::parse);
        if (proxy.isEmpty() && !url.isEmpty()) {
            values.refuseWithoutValue(
                    PROXY.name(), "must be http://HOST:PORT or https://HOST:PORT; a proxy login is not supported");
        }
        return proxy;
    }
}
