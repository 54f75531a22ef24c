package io.fleetgate.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.templates.webhookconfig.InstalledWebhookConfig;
import io.fleetgate.templates.webhookconfig.SecretPath;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that webhook replicas are reachable, trusted and ready. Queries each replica once. */
final class ReplicaChecks {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final Installation installation;
    private final Instant now;
    private @Nullable List<ReplicaStatus> replicas;

    ReplicaChecks(Installation installation, Instant now) {
        this.installation = installation;
        this.now = now;
    }

    List<FailedCheck> endpoints() throws IOException {
        String describe = installation.ofPods("describe pods", "webhook");
        if (clientConfig().has("url")) {
            return replicas().getFirst() instanceof ReplicaStatus.Unreachable(String url, String why)
                    ? List.of(new FailedCheck("no response from " + url + ": " + why, describe))
                    : List.of();
        }
        long ready = installation.endpoints("fleetgate-webhook").stream()
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
                .map(endpoint -> endpoint.path("targetRef"))
                .distinct()
                .count();
        return ready > 1
                ? List.of()
                : List.of(new FailedCheck(
                        "the Service fleetgate-webhook has "
                                + (ready == 0 ? "no ready endpoint" : "one ready endpoint and no redundancy"),
                        describe));
    }

    List<FailedCheck> trust() throws IOException {
        List<JsonNode> webhooks = installation.webhookConfigs().stream()
                .flatMap(InstalledWebhookConfig::webhooks)
                .toList();
        String command = installation.issuesCertificates()
                ? "kubectl rollout restart deployment fleetgate-operator --namespace " + installation.namespace()
                : installation.reinstall();
        if (replicas().stream().findFirst().orElse(null) instanceof ReplicaStatus.Distrusted(String url)) {
            return List.of(new FailedCheck("the caBundle does not trust the certificate served at " + url, command));
        }
        return ofEach(replica -> {
            List<String> distrusting = webhooks.stream()
                    .filter(webhook -> !replica.chain().isEmpty()
                            && !bundle(webhook.path("clientConfig")).trusts(replica.chain(), now))
                    .map(webhook -> webhook.path("name").asText())
                    .toList();
            return distrusting.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new FailedCheck(
                            "the caBundle of " + FirstFew.of(distrusting) + " does not trust the certificate that "
                                    + replica.name() + " serves",
                            command));
        });
    }

    List<FailedCheck> expiry() throws IOException {
        List<X509Certificate> authorities = bundle(clientConfig()).certificates();
        String command = installation.issuesCertificates()
                ? "kubectl annotate secret fleetgate-webhook-tls --namespace " + installation.namespace()
                        + " --overwrite fleetgate.io/rotate=\"$(date)\""
                : "kubectl get secrets --namespace " + installation.namespace()
                        + " --field-selector type=kubernetes.io/tls  # have its issuer renew it";
        return ofEach(replica -> Stream.concat(
                        expiries(replica.chain()), expiries(authorities).max(Comparator.naturalOrder()).stream())
                .min(Comparator.naturalOrder())
                .filter(now.plus(EXPIRY_WARNING)::isAfter)
                .map(end -> new FailedCheck(
                        "the certificate of " + replica.name() + (end.isBefore(now) ? " expired at " : " expires at ")
                                + end,
                        command)));
    }

    List<FailedCheck> readiness() throws IOException {
        return ofEach(replica -> replica.missing().isEmpty()
                ? Optional.empty()
                : Optional.of(new FailedCheck(
                        replica.name() + " is not ready: " + FirstFew.of(replica.missing()),
                        installation.logs("webhook"))));
    }

    List<FailedCheck> memory() throws IOException {
        return ofEach(replica -> MemoryCheck.of(installation, "webhook", replica.name(), replica.memoryUsage()));
    }

    /** Whether the webhook recognizes the API server, which it must before it runs templates. */
    List<FailedCheck> authentication() throws IOException {
        Optional<SecretPath> missing = installation.webhookConfigs().stream()
                .filter(config -> config.name().equals(WebhookConfigDocument.INSTALLED))
                .map(SecretPath::new)
                .filter(path -> path.secret().isEmpty())
                .findAny();
        if (missing.isPresent() && !installation.hasClientCa()) {
            return List.of(new FailedCheck(
                    SecretPath.WEBHOOK + " has no secret path, so the webhook does not render templates",
                    fix(missing.get())));
        }
        return ofEach(replica -> Optional.of(
                        new FailedCheck(
                                replica.name()
                                        + " has skipped templates for an unauthenticated caller in the last 10 minutes",
                                "kubectl create --dry-run=server -f CONFIG  # a warning shows that this caller is the API server"))
                .filter(_ -> replica.skipsTemplates()));
    }

    private String fix(SecretPath missing) {
        if (missing.hasUrl()) {
            return installation.setValue("webhook.pathSecret=$(openssl rand -hex 24)");
        }
        return missing.hasPath()
                ? "kubectl patch validatingwebhookconfiguration fleetgate --type=json --patch='[{op: remove, path: /webhooks/1/clientConfig/service/path}]'"
                : installation.logs("operator");
    }

    /** Passes only if every replica responded. */
    private List<FailedCheck> ofEach(Function<ReplicaStatus.Responded, Optional<FailedCheck>> check)
            throws IOException {
        List<FailedCheck> found = new ArrayList<>();
        List<String> unknown =
                new ArrayList<>(replicas().isEmpty() ? List.of("there is no replica to query") : List.of());
        for (ReplicaStatus replica : replicas()) {
            switch (replica) {
                case ReplicaStatus.Responded status -> check.apply(status).ifPresent(found::add);
                case ReplicaStatus.Distrusted(String name) -> unknown.add(name + " is not trusted");
                case ReplicaStatus.Unreachable(String name, String why) ->
                    unknown.add(name + " is unreachable: " + why);
            }
        }
        if (found.isEmpty() && !unknown.isEmpty()) {
            throw new IOException(unknown.getFirst());
        }
        return found;
    }

    private List<ReplicaStatus> replicas() throws IOException {
        if (replicas == null) {
            JsonNode clientConfig = clientConfig();
            replicas = clientConfig.has("url")
                    ? List.of(ReplicaStatus.at(clientConfig.path("url").asText(), bundle(clientConfig)))
                    : installation.pods("fleetgate-webhook").stream()
                            .map(pod -> ReplicaStatus.ofPod(installation, pod))
                            .toList();
        }
        return replicas;
    }

    private JsonNode clientConfig() throws IOException {
        return installation.webhookConfigs().stream()
                .flatMap(InstalledWebhookConfig::webhooks)
                .findFirst()
                .orElse(MissingNode.getInstance())
                .path("clientConfig");
    }

    private static Stream<Instant> expiries(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant());
    }

    private static CaBundle bundle(JsonNode clientConfig) {
        return CaBundle.ofField(clientConfig.path("caBundle").asText());
    }
}
