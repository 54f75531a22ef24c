package io.fleetgate.cluster.read;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Sends streaming GET requests with the connections and credentials of a client. It cannot write. */
public final class ApiServer {
    private static final int OK = 200;
    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Larger than any object that an API server stores. */
    private static final long MAX_BYTES = 4 << 20;

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxDocumentLength(MAX_BYTES)
                            .build())
                    .build())
            .setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP));

    private final KubernetesClient client;
    private final String url;

    public ApiServer(KubernetesClient client) {
        this.client = client;
        String master = client.getMasterUrl().toString();
        this.url = master.endsWith("/") ? master : master + "/";
    }

    /**
     * Sends a GET and returns the response body.
     *
     * @param path relative to the server URL, with its query
     * @param headerTimeout maximum wait for the response headers
     * @param idleTimeout maximum wait for each further byte
     * @throws ReadFailure if the status is not 200
     */
    public InputStream get(String path, Duration headerTimeout, Duration idleTimeout) throws IOException {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(url + path)
                .timeout(headerTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .build();
        ResponseBody body = new ResponseBody(idleTimeout);
        HttpResponse<AsyncBody> response = send(request, body);
        body.startFrom(response.body());
        if (response.code() != OK) {
            body.close();
            throw ReadFailure.answered(response.code(), retryAfter(response));
        }
        return body;
    }

    /**
     * Reads a small JSON response.
     *
     * @param path relative to the server URL, with its query
     * @throws ReadFailure if the status is not 200 or the body is not JSON
     */
    public JsonNode read(String path) throws IOException {
        try (InputStream body = get(path, TIMEOUT, TIMEOUT)) {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw ReadFailure.malformed("invalid or oversized JSON");
        }
    }

    /** Like {@link #read(String)}, into the fabric8 model of the expected kind. A list that is null becomes empty. */
    public <T> T read(String path, Class<T> model) throws IOException {
        JsonNode response = read(path);
        if (!response.path("kind").asText().equals(model.getSimpleName())) {
            throw ReadFailure.malformed("expected kind " + model.getSimpleName());
        }
        try {
            return JSON.treeToValue(response, model);
        } catch (JsonProcessingException e) {
            throw ReadFailure.malformed("a field has the wrong type");
        }
    }

    /** Like {@link #read(String)}, but returns a missing node for 404 and names the path in other errors. */
    public JsonNode find(String path) throws IOException {
        try {
            return read(path);
        } catch (IOException e) {
            if (ReadFailure.isNotFound(e)) {
                return MissingNode.getInstance();
            }
            throw new IOException("/" + path + ": " + e.getMessage(), e);
        }
    }

    /** API servers send seconds. Any other format is ignored. */
    private static Duration retryAfter(HttpResponse<AsyncBody> response) {
        String seconds = response.header("Retry-After");
        return seconds != null && SECONDS.matcher(seconds).matches()
                ? Duration.ofSeconds(Long.parseLong(seconds))
                : Duration.ZERO;
    }

    private HttpResponse<AsyncBody> send(HttpRequest request, ResponseBody body) throws IOException {
        try {
            return client.getHttpClient().consumeBytes(request, body).get();
        } catch (ExecutionException | KubernetesClientException e) {
            throw new IOException("the API server cannot be reached: " + innermost(e), e);
        } catch (IllegalStateException | RejectedExecutionException e) {
            throw new IOException("the client was closed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while connecting");
        }
    }

    private static Throwable innermost(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
