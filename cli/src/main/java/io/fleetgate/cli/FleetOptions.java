package io.fleetgate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.cli.config.RunDeadline;
import io.fleetgate.cli.fleet.Bundle;
import io.fleetgate.cli.fleet.Decisions;
import io.fleetgate.cli.fleet.FileFleet;
import io.fleetgate.cli.fleet.Fleet;
import io.fleetgate.cli.fleet.RemoteFleet;
import io.fleetgate.cli.fleet.StoredFiles;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.HttpProxy;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.dryrun.input.InputSet;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that select the stored fleet: a server or local files. */
final class FleetOptions {
    private final SettingOptions settings = new SettingOptions(Decisions.SETTINGS);

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace for objects that do not specify one. Default: default.")
    private String namespace = "default";

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The URL of the dry-run service. Default: $FLEETGATE_SERVER.")
    private Optional<URI> server = Optional.empty();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with the bearer token. Default: the token in $FLEETGATE_TOKEN.")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "The CA certificate of the server. Default: the CAs that this machine trusts.")
    private Optional<Path> caFile = Optional.empty();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Take the token from this kubeconfig, and the CA from its cluster.")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--with",
            paramLabel = "DIR",
            description = "Work offline: a directory, file or bundle with all objects of the cluster. May be repeated.")
    private List<Path> objects = new ArrayList<>();

    @Option(
            names = "--rules",
            paramLabel = "FILE",
            description = "Offline only: a rules.yaml that sets the mode of each rule.")
    private Optional<Path> rules = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The time limit for the whole command. Default: 60.")
    private int timeout = 60;

    @Spec(Spec.Target.MIXEE)
    void setSubcommand(CommandSpec subcommand) {
        settings.addTo(subcommand);
    }

    RunDeadline deadline() {
        return RunDeadline.in(Duration.ofSeconds(timeout));
    }

    /** @throws UsageException if the name is invalid */
    String namespace() {
        return Arguments.namespace(namespace);
    }

    /**
     * The files of {@code --with}, or else the server, or else the base.
     *
     * @throws UsageException if the options name no fleet, or two
     */
    Fleet open(Optional<InputSet> base, RunDeadline deadline) {
        boolean hasServerOption =
                Stream.of(server, tokenFile, caFile, kubeconfig).anyMatch(Optional::isPresent);
        if (objects.isEmpty() && (base.isEmpty() || hasServerOption || !url().isEmpty())) {
            return remote(deadline);
        }
        if (hasServerOption || objects.contains(InputReader.STANDARD_INPUT)) {
            throw new UsageException(
                    "--with cannot read standard input, and cannot be combined with --server, --token-file, --ca-file or --kubeconfig");
        }
        Optional<InputSet> files = objects.isEmpty()
                ? Optional.empty()
                : Optional.of(Arguments.stored(objects, InputStream.nullInputStream(), namespace()));
        InputSet stored = files.or(() -> base).orElseThrow();
        if (stored.documents().isEmpty() && !stored.isComplete()) {
            throw UndecidableException.notAnswered(
                    "the base cannot be read, so the stored fleet is unknown; give --with or a server. "
                            + stored.findings().getFirst().sentence());
        }
        List<ObjectNode> documents = base.map(applied -> StoredFiles.appliedFrom(applied, stored))
                .orElseGet(() -> StoredFiles.objects(stored));
        Map<String, String> chosen = Bundle.settingsIn(documents);
        chosen.putAll(settings.given());
        rules.ifPresent(file -> chosen.put(Decisions.RULES, text(file)));
        return new FileFleet(
                documents, files, base.map(InputSet::documents).orElse(List.of()), Decisions.of(chosen), deadline);
    }

    private String url() {
        return server.map(URI::toString).orElse(System.getenv().getOrDefault("FLEETGATE_SERVER", ""));
    }

    private Fleet remote(RunDeadline deadline) {
        String url = url();
        if (!url.matches("https://([a-zA-Z0-9][-.a-zA-Z0-9]*|\\[[0-9a-fA-F:]+])(:\\d{1,5})?(/[-.\\w/]*)?")) {
            throw new UsageException("specify the fleet with --server=https://HOST[:PORT] or --with=DIR");
        }
        if (rules.isPresent() || !settings.given().isEmpty()) {
            throw new UsageException(
                    "a server uses its own rules and settings; use --rules and the fleet settings only with --with");
        }
        Optional<HttpProxy> proxy = HttpProxy.forServer(URI.create(url), System.getenv());
        if (kubeconfig.isEmpty() || (caFile.isPresent() && tokenFile.isPresent())) {
            return remote(URI.create(url), proxy, Optional.empty(), deadline);
        }
        try (KubernetesClient cluster = ClusterClient.create(kubeconfig)) {
            return remote(URI.create(url), proxy, Optional.of(cluster), deadline);
        }
    }

    private Fleet remote(URI url, Optional<HttpProxy> proxy, Optional<KubernetesClient> cluster, RunDeadline deadline) {
        HttpClient.Builder client = HttpClient.newBuilder();
        proxy.ifPresent(chosen -> client.proxy(ProxySelector.of(chosen.address())));
        caFile.map(file -> CaBundle.read(text(file)))
                .or(() -> cluster.flatMap(FleetOptions::webhookCa))
                .ifPresent(trusted -> client.sslContext(trusted.clientContext()));
        return new RemoteFleet(client.build(), url, proxy, token(cluster), deadline);
    }

    /** A cluster token is sent only if {@code --kubeconfig} is given explicitly. */
    private String token(Optional<KubernetesClient> cluster) {
        String token = tokenFile
                .map(FleetOptions::text)
                .or(() -> cluster.map(client -> tokenOf(client.getConfiguration())))
                .orElse(System.getenv().getOrDefault("FLEETGATE_TOKEN", ""))
                .strip();
        if (!token.matches("[!-~]*")) {
            throw new UsageException("the token has spaces or several lines; give only the token");
        }
        return token;
    }

    private static String tokenOf(Config cluster) {
        if (cluster.getImpersonateUsername() != null) {
            throw new UsageException(
                    "the kubeconfig sets `as`, but the dry-run service does not support impersonation; give --token-file with a token of that user");
        }
        return Optional.ofNullable(cluster.getAutoOAuthToken())
                .orElseThrow(
                        () -> new UsageException(
                                "the kubeconfig has no token, and client certificates are not supported; give --token-file with the output of `kubectl create token`"));
    }

    private static Optional<CaBundle> webhookCa(KubernetesClient cluster) {
        try {
            JsonNode webhookConfig = new ApiServer(cluster)
                    .read(ServedKind.ofCluster(WebhookConfigDocument.KIND)
                            .path(new ObjectKey("", WebhookConfigDocument.INSTALLED)));
            return Optional.of(CaBundle.ofField(
                    webhookConfig.at("/webhooks/0/clientConfig/caBundle").asText()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UsageException(file + " does not exist, or cannot be read as text");
        }
    }
}
