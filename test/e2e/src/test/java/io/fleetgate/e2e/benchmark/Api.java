package io.fleetgate.e2e.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fleetgate.cluster.ClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends plain requests with the operator's HTTP client. Up to 16 may be in flight, as in the operator. */
public final class Api implements AutoCloseable {
    public static final String JSON = "application/json";
    public static final String APPLY = "application/apply-patch+yaml";

    private static final int WRITERS = 16;
    private static final int LIMIT_SECONDS = 60;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final KubernetesClient client;

    /** Acts with the identity of a kubeconfig. */
    public Api(Path kubeconfig) {
        this.client = ClusterClient.create(Optional.of(kubeconfig));
    }

    /** Sends a request, which must succeed, and returns the response. */
    public JsonNode send(String method, String path, String contentType, String body)
            throws IOException, InterruptedException {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl() + path)
                .header("Accept", JSON)
                .method(method, contentType, body)
                .build();
        try {
            HttpResponse<byte[]> response =
                    client.getHttpClient().sendAsync(request, byte[].class).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            JsonNode json = MAPPER.readTree(response.body());
            if (!response.isSuccessful()) {
                throw new IOException(method + " " + path + ": " + json);
            }
            return json;
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(method + " " + path, e);
        }
    }

    /** Runs the call for each item, with one concurrent call per writer. */
    public <T> void each(List<T> items, Call<T> call) throws IOException, InterruptedException {
        var permits = new Semaphore(WRITERS);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Void>> calls = items.stream()
                    .map(item -> threads.submit(() -> {
                        permits.acquire();
                        try {
                            call.with(item);
                        } finally {
                            permits.release();
                        }
                        return (Void) null;
                    }))
                    .toList();
            for (var pending : calls) {
                pending.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("a request of many", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }

    @FunctionalInterface
    public interface Call<T> {
        void with(T item) throws IOException, InterruptedException;
    }
}
