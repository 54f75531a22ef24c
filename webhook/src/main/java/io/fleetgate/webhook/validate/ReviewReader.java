package io.fleetgate.webhook.validate;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.webhook.http.Body;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Predicate;

/**
 * A streaming parser for AdmissionReview v1. It skips objects of kinds that are not validated, and every field that no
 * verdict depends on, especially managedFields.
 */
final class ReviewReader {
    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String KIND = "AdmissionReview";
    private static final int MAX_NESTING = 500;

    /** Bounds the memory of parsed trees. It is several times the size of the largest object an API server stores. */
    private static final int MAX_TOKENS = 1_000_000;

    /** Buffers are pooled, because Jackson's default keeps them per thread and every request has a new thread. */
    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_NESTING)
                    .maxTokenCount(MAX_TOKENS)
                    .build())
            .configure(JsonFactory.Feature.INTERN_FIELD_NAMES, false)
            .recyclerPool(JsonRecyclerPools.sharedBoundedPool())
            .build());

    private final Predicate<GroupKind> validated;

    /** @param validated the kinds whose objects are parsed */
    ReviewReader(Predicate<GroupKind> validated) {
        this.validated = validated;
    }

    /**
     * Parses one review.
     *
     * @param watched the resources whose objects are parsed, regardless of kind
     * @throws ProblemException if the body is not a valid AdmissionReview v1
     */
    AdmissionRequest read(Body body, Predicate<GroupVersionResource> watched) {
        try (JsonParser json = MAPPER.getFactory().createParser(body.buffer(), 0, body.length())) {
            return readWithinLimits(json, new RequestFields(validated, watched, MAPPER));
        } catch (JsonProcessingException e) {
            throw ErrorCode.MALFORMED_BODY.refusal("the body is not JSON" + at(e.getLocation()));
        } catch (IOException e) {
            throw ErrorCode.MALFORMED_BODY.refusal("the body is not JSON in UTF-8");
        }
    }

    /**
     * Reads a review from a parsed tree.
     *
     * @throws ProblemException if it is not a valid AdmissionReview v1
     */
    AdmissionRequest read(ObjectNode review) {
        try (JsonParser json = MAPPER.treeAsTokens(review)) {
            return readReview(json, new RequestFields(validated, _ -> true, MAPPER));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read an in-memory JSON tree", e);
        }
    }

    private AdmissionRequest readWithinLimits(JsonParser json, RequestFields request) throws IOException {
        try {
            return readReview(json, request);
        } catch (StreamConstraintsException e) {
            throw json.currentTokenCount() > MAX_TOKENS
                    ? ErrorCode.BODY_TOO_LARGE.refusal("the body exceeds the limit of " + MAX_TOKENS + " JSON tokens")
                    : ErrorCode.NESTED_TOO_DEEP.refusal("the body is nested deeper than " + MAX_NESTING
                            + " levels, or has a number or field name that is too long");
        }
    }

    private AdmissionRequest readReview(JsonParser json, RequestFields request) throws IOException {
        JsonToken first = json.nextToken();
        if (first == null) {
            throw ErrorCode.MALFORMED_REVIEW.refusal("the body is empty; send an AdmissionReview");
        }
        if (first != JsonToken.START_OBJECT) {
            throw ErrorCode.MALFORMED_REVIEW.refusal("the body is not a JSON object; send an AdmissionReview");
        }
        String apiVersion = "";
        String kind = "";
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "apiVersion" -> apiVersion = RequestFields.text(json, "apiVersion");
                case "kind" -> kind = RequestFields.text(json, "kind");
                case "request" -> request.read(json);
                default -> json.skipChildren();
            }
        }
        if (json.nextToken() != null) {
            throw ErrorCode.MALFORMED_BODY.refusal(
                    "the body has more data after the AdmissionReview; send one review in each request"
                            + at(json.currentLocation()));
        }
        if (!apiVersion.equals(API_VERSION) || !kind.equals(KIND)) {
            throw ErrorCode.MALFORMED_REVIEW.refusal(
                    "only kind AdmissionReview of admission.k8s.io/v1 is supported; list only v1 in admissionReviewVersions");
        }
        return request.toRequest();
    }

    private static String at(JsonLocation location) {
        return " at line " + location.getLineNr() + ", column " + location.getColumnNr();
    }
}
