package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dry-run service as the chart exposes it, over the example fleet, with the callers of {@code chart/callers.yaml}. */
final class ExposedService implements AutoCloseable {
    private static final String KINDS = Stream.of("secrets", "configmaps")
            .map("{\"group\":\"\",\"resource\":\"%s\",\"clusterWide\":true}"::formatted)
            .collect(Collectors.joining(",", "[", "]"));

    private final Release release;
    private final Pod pod;
    private final HttpClient client;

    /** Installs the chart into a release that the caller closes. The operator does not reconcile the fleet, so only tests change it. */
    ExposedService(Release release) throws IOException, InterruptedException {
        this.release = release;
        release.install("--set=dryRun.enabled=true,operator.settings.namespaces=none --set-json=templates.apply="
                        + KINDS)
                .output();
        Pod webhook = release.start("webhook");
        pod = release.start("dry-run");
        release.start("operator");
        webhook.awaitReady();
        pod.awaitReady();
        release.awaitClosed();
        release.shell("""
        for each in fleet catalog security; do kubectl create namespace $each; done
        for each in platform team; do kubectl create serviceaccount $each; done
        kubectl apply -f test/e2e/src/test/resources/chart/callers.yaml -f docs/examples/fleet
        """).output();
        client = HttpClient.newBuilder()
                .sslContext(release.trusted().clientContext())
                .build();
        String token = token("platform");
        // Each kind has its own watch, so one file says nothing about the others.
        for (File file : new File("../../docs/examples/fleet").listFiles()) {
            String documents = Files.readString(file.toPath());
            Poll.untilAsserted(() ->
                    assertThat(dryRun(token, "format=text", documents).body()).startsWith("unchanged"));
        }
    }

    Pod pod() {
        return pod;
    }

    String token(String account) throws IOException, InterruptedException {
        return release.controlPlane().serviceAccountToken("default", account);
    }

    HttpResponse<String> dryRun(String token, String query, String documents) throws IOException, InterruptedException {
        return client.send(
                request(token, "dry-run?" + query)
                        .POST(HttpRequest.BodyPublishers.ofString(documents))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> explain(String token, String what) throws IOException, InterruptedException {
        return client.send(request(token, "explain/" + what).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Runs a script in a directory, with the environment that the documented recipes expect. */
    Completed job(Path folder, String script) throws IOException, InterruptedException {
        Files.write(
                folder.resolve("ca.crt"),
                release.firstWebhook("fleetgate").at("/clientConfig/caBundle").binaryValue());
        return release.shell("export PATH=$PWD/dist/bin:$PATH FLEETGATE_SERVER=%s FLEETGATE_TOKEN=%s; cd %s; %s"
                .formatted(url(), token("platform"), folder, script));
    }

    @Override
    public void close() {
        client.close();
    }

    private String url() {
        return "https://" + release.address("8444");
    }

    private HttpRequest.Builder request(String token, String path) {
        return HttpRequest.newBuilder(URI.create(url() + "/v1/" + path)).header("Authorization", "Bearer " + token);
    }
}
