package io.fleetgate.webhook.http;

/** The codes of problem documents. Clients compare them, so their meaning never changes. */
public enum ErrorCode {
    MALFORMED_BODY(400, "MalformedBody", "The body cannot be read"),
    MALFORMED_REVIEW(400, "MalformedReview", "The body is not a valid AdmissionReview"),
    MALFORMED_REQUEST(400, "MalformedRequest", "The request cannot be read"),
    NESTED_TOO_DEEP(400, "NestedTooDeep", "The body is nested too deeply"),
    UNAUTHORIZED(401, "Unauthorized", "The caller is not authenticated"),
    FORBIDDEN(403, "Forbidden", "The caller may not read the requested objects"),
    NOT_FOUND(404, "NotFound", "Not found"),
    METHOD_NOT_ALLOWED(405, "MethodNotAllowed", "The method is not allowed here"),
    NOT_ACCEPTABLE(406, "NotAcceptable", "The requested media type is not available"),
    REQUEST_TIMEOUT(408, "RequestTimeout", "The request did not arrive in time"),
    BODY_TOO_LARGE(413, "BodyTooLarge", "The body is too large"),
    PLAN_TOO_LARGE(413, "PlanTooLarge", "The change affects too many targets for this process"),
    UNSUPPORTED_MEDIA_TYPE(415, "UnsupportedMediaType", "The media type of the body is not supported"),
    TOO_MANY_REQUESTS(429, "TooManyRequests", "Too many requests"),
    INTERNAL_ERROR(500, "InternalError", "Internal server error"),
    OVERLOADED(503, "Overloaded", "Too many large requests at once"),
    DEADLINE_EXCEEDED(503, "DeadlineExceeded", "Could not decide in time");

    private final int status;
    private final String code;
    private final String title;

    ErrorCode(int status, String code, String title) {
        this.status = status;
        this.code = code;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    public ProblemDocument problem(String detail) {
        return new ProblemDocument(status, code, title, detail, "");
    }

    /** Returns an exception that rejects the request with this code. */
    public ProblemException refusal(String detail) {
        return new ProblemException(problem(detail));
    }
}
