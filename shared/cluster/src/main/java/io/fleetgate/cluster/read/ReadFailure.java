package io.fleetgate.cluster.read;

import java.io.IOException;
import java.time.Duration;

/** The API server returned an error or an unusable response. */
public final class ReadFailure extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int GONE = 410;
    private static final int TOO_LARGE = 413;
    private static final Duration TOO_LARGE_RETRY = Duration.ofSeconds(30);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final int code;
    private final boolean needsRelist;
    private final Duration retryAfter;

    private ReadFailure(String message, int code, boolean needsRelist, Duration retryAfter) {
        super(message);
        this.code = code;
        this.needsRelist = needsRelist;
        this.retryAfter = retryAfter;
    }

    /**
     * A response with a status other than 200.
     *
     * @param retryAfter the Retry-After header; zero if absent
     */
    public static ReadFailure answered(int code, Duration retryAfter) {
        boolean needsRelist = code == GONE || code == NOT_FOUND || code == BAD_REQUEST;
        return new ReadFailure(message(code), code, needsRelist, retryAfter);
    }

    /** The API server does not serve the resource. */
    public static ReadFailure notServed(String message) {
        return new ReadFailure(message, NOT_FOUND, true, Duration.ZERO);
    }

    /** The objects exceed a limit of this process, so the cache is no longer complete. */
    public static ReadFailure tooLarge(String message) {
        return new ReadFailure(message, TOO_LARGE, true, TOO_LARGE_RETRY);
    }

    /** An ERROR event in a watch. */
    public static ReadFailure watchError(int code) {
        boolean isBusy = code == TOO_MANY_REQUESTS || code == UNAVAILABLE;
        return new ReadFailure(message(code), code, !isBusy, Duration.ZERO);
    }

    /** A response that violates the API contract. */
    public static ReadFailure malformed(String what) {
        return new ReadFailure("cannot parse the API server's response: " + what, 0, true, Duration.ZERO);
    }

    public boolean isForbidden() {
        return code == FORBIDDEN;
    }

    /** The objects exceed this process's memory budget. */
    public boolean isTooLarge() {
        return code == TOO_LARGE;
    }

    /** The object or its kind does not exist. */
    public boolean isNotFound() {
        return code == NOT_FOUND;
    }

    public static boolean isNotFound(IOException failure) {
        return failure instanceof ReadFailure answered && answered.isNotFound();
    }

    /** Whether the status is 403, 404 or 405, which a retry does not fix. */
    public boolean isRefusal() {
        return code == FORBIDDEN || code == NOT_FOUND || code == METHOD_NOT_ALLOWED;
    }

    /** Whether the failure invalidates the cache immediately, however fresh it is. */
    public boolean makesUnknown() {
        return code == NOT_FOUND || code == TOO_LARGE;
    }

    /** The resourceVersion or the continue token has expired. */
    public boolean isExpired() {
        return code == GONE;
    }

    /**
     * Whether a relist is needed. A denied request or an overloaded server does not invalidate the resourceVersion, and
     * a list would only add load. Other errors within a watch do need a relist, because a resumed watch would repeat
     * them.
     */
    public boolean needsRelist() {
        return needsRelist;
    }

    /** The delay before a retry; zero if none was requested. */
    public Duration retryAfter() {
        return retryAfter;
    }

    private static String message(int code) {
        return "the API server returned HTTP " + code + hint(code);
    }

    private static String hint(int code) {
        return switch (code) {
            case 401 -> "; authentication failed, check the kubeconfig or the ServiceAccount";
            case FORBIDDEN -> "; access denied, check the RBAC roles of this process";
            case NOT_FOUND -> "; it does not serve the kind, check that the CRDs are installed";
            default -> "";
        };
    }
}
