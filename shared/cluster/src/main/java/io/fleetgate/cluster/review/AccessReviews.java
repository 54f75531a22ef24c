package io.fleetgate.cluster.review;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewSpec;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpec;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fleetgate.cluster.read.ReadFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends SubjectAccessReviews and TokenReviews, uncached. */
public record AccessReviews(KubernetesClient client) {
    private static final ObjectMapper JSON =
            new JsonMapper().setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP));
    private static final int TIMEOUT_SECONDS = 3;
    private static final int ATTEMPTS = 3;
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;

    /**
     * Whether a user is authorized.
     *
     * @throws IOException if the review fails
     */
    public boolean allows(User user, Access access) throws IOException {
        String[] resource = access.resource().split("/", 2);
        SubjectAccessReviewSpec spec = new SubjectAccessReviewSpecBuilder()
                .withUser(user.name())
                .withUid(user.uid())
                .withGroups(user.groups())
                .withExtra(user.extra())
                .withNewResourceAttributes()
                .withVerb(access.verb())
                .withGroup(access.group())
                .withResource(resource[0])
                .withSubresource(resource.length > 1 ? resource[1] : "")
                .withNamespace(access.namespace())
                .withName(access.name())
                .endResourceAttributes()
                .build();
        var status = review("authorization.k8s.io/v1/subjectaccessreviews", spec, SubjectAccessReviewStatus.class);
        return Boolean.TRUE.equals(status.getAllowed());
    }

    /**
     * The user of a token; empty if it is not authenticated.
     *
     * @param audiences the token must be valid for one of them; empty for the API server's own audience
     * @throws IOException if the review fails
     */
    public Optional<User> identify(String token, Set<String> audiences) throws IOException {
        TokenReviewSpec spec = new TokenReviewSpec(List.copyOf(audiences), token);
        var status = review("authentication.k8s.io/v1/tokenreviews", spec, TokenReviewStatus.class);
        boolean isForUs = audiences.isEmpty() || !Collections.disjoint(audiences, status.getAudiences());
        return Optional.ofNullable(status.getUser())
                .filter(_ -> isForUs && Boolean.TRUE.equals(status.getAuthenticated()))
                .map(user -> new User(
                        Objects.toString(user.getUsername(), ""),
                        Objects.toString(user.getUid(), ""),
                        user.getGroups(),
                        user.getExtra()));
    }

    private <T> T review(String resource, Object spec, Class<T> statusModel) throws IOException {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl() + "apis/" + resource)
                .post("application/json", JSON.writeValueAsString(Map.of("spec", spec)))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .build();
        try {
            HttpResponse<String> response = send(request);
            if (!response.isSuccessful()) {
                throw ReadFailure.answered(response.code(), Duration.ZERO);
            }
            JsonNode status = JSON.readTree(response.body()).path("status");
            return JSON.treeToValue(status.isObject() ? status : JSON.createObjectNode(), statusModel);
        } catch (JsonProcessingException e) {
            throw ReadFailure.malformed("invalid JSON");
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "a review request to the API server failed: " + Objects.requireNonNullElse(e.getCause(), e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during a review");
        }
    }

    /**
     * Retries transient failures. A review stores nothing, but the HTTP client does not retry a POST whose pooled connection was
     * closed, and one plan can need hundreds of reviews.
     */
    private HttpResponse<String> send(HttpRequest request)
            throws ExecutionException, TimeoutException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<String> response =
                        client.getHttpClient().sendAsync(request, String.class).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                if (attempt == ATTEMPTS
                        || (response.code() != TOO_MANY_REQUESTS && response.code() < FIRST_SERVER_ERROR)) {
                    return response;
                }
            } catch (ExecutionException | TimeoutException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
            Thread.sleep(RETRY_DELAY.multipliedBy(attempt));
        }
    }
}
