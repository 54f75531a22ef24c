package io.fleetgate.webhook.tls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.admission.CanaryObject;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.process.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** A self-check: sends the process's own listener an AdmissionReview that every rule configuration denies. */
public enum Canary {
    /** An empty Release. */
    RELEASE("solar.opendefense.cloud", "v1alpha1", "Release", "canary"),
    /** The {@link CanaryObject} of an installation without rollouts. */
    LEASE("coordination.k8s.io", "v1", "Lease", CanaryObject.NAME);

    private static final int TIMEOUT_MILLIS = 2_000;

    private final String review;

    Canary(String group, String version, String kind, String name) {
        this.review = """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
                  "uid": "canary", "operation": "CREATE", "dryRun": true, "namespace": "fleetgate-canary", "name": "%s",
                  "kind": {"group": "%s", "version": "%s", "kind": "%s"}, "object": {"spec": {}}}}""".formatted(name, group, version, kind);
    }

    /** Returns why the self-check failed, or empty if the request was denied. */
    public Optional<String> failure(ListenAddress listener, X509Certificate served) {
        try {
            return send(listener, served).at("/response/allowed").asBoolean(true)
                    ? Optional.of("the canary request was not denied")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Pins the serving certificate and skips host name verification, because it names the Service and not this address.
     */
    private JsonNode send(ListenAddress listener, X509Certificate served) throws IOException {
        ListenAddress own = InetAddress.getByName(listener.host()).isAnyLocalAddress()
                ? new ListenAddress(InetAddress.getLoopbackAddress().getHostAddress(), listener.port())
                : listener;
        HttpsURLConnection call = (HttpsURLConnection)
                URI.create("https://" + own + "/validate").toURL().openConnection(Proxy.NO_PROXY);
        try {
            call.setSSLSocketFactory(
                    new CaBundle(List.of(served)).clientContext().getSocketFactory());
            call.setHostnameVerifier((_, _) -> true);
            call.setConnectTimeout(TIMEOUT_MILLIS);
            call.setReadTimeout(TIMEOUT_MILLIS);
            call.setRequestProperty("Content-Type", "application/json");
            call.setRequestProperty("Connection", "close");
            call.setDoOutput(true);
            call.getOutputStream().write(review.getBytes(StandardCharsets.UTF_8));
            return new JsonMapper().readTree(call.getInputStream());
        } finally {
            call.disconnect();
        }
    }
}
