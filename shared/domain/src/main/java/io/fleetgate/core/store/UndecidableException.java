package io.fleetgate.core.store;

import io.fleetgate.core.object.ObjectId;
import java.util.List;

/**
 * Thrown when a decision needs data that is unavailable, or runs out of time. It is never a verdict on the validated
 * object; servers report it as "could not decide".
 */
public final class UndecidableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String STORE_NOT_SYNCED = "StoreNotSynced";

    private static final String STORE_READ_FAILED = "StoreReadFailed";

    private static final String OBJECT_UNREADABLE = "ObjectUnreadable";

    private static final String DEADLINE_EXCEEDED = "DeadlineExceeded";

    private static final String RULES_NOT_KNOWN = "RulesNotKnown";
    private static final String CHECK_UNAVAILABLE = "CheckUnavailable";
    private static final String RENDER_TIMEOUT =
            "rendering took longer than spec.templatingSettings.renderTimeout of its HAProxyTemplateConfig";
    private static final String LATER = "try again later";

    /** Every {@link #reason}. */
    public static final List<String> REASONS = List.of(
            STORE_NOT_SYNCED,
            STORE_READ_FAILED,
            OBJECT_UNREADABLE,
            DEADLINE_EXCEEDED,
            RULES_NOT_KNOWN,
            CHECK_UNAVAILABLE);

    private final String reason;
    private final String fix;

    private UndecidableException(String reason, String message, String fix) {
        super(message, null, false, false);
        this.reason = reason;
        this.fix = fix;
    }

    /**
     * A kind is not synced.
     *
     * @param kind its name in the message
     */
    public static UndecidableException notKnown(String kind, Completeness completeness) {
        return switch (completeness) {
            case Completeness.NotSynced() ->
                new UndecidableException(STORE_NOT_SYNCED, "the cache of " + kind + " is not synced yet", LATER);
            case Completeness.ReadFailed(String cause) ->
                new UndecidableException(STORE_READ_FAILED, "reading " + kind + " failed: " + cause, LATER);
            case Completeness.Complete() -> throw new IllegalArgumentException(kind + " is complete");
        };
    }

    static UndecidableException unreadable(MalformedObject unreadable) {
        return new UndecidableException(
                OBJECT_UNREADABLE,
                ObjectId.of(unreadable.asRead()) + " is stored, but cannot be read: " + unreadable.why(),
                "fix or delete that object");
    }

    /** The rule settings are unavailable. */
    public static UndecidableException rulesNotKnown(String why) {
        return new UndecidableException(RULES_NOT_KNOWN, why, LATER);
    }

    /** An external check did not respond. */
    public static UndecidableException notAnswered(String why) {
        return new UndecidableException(CHECK_UNAVAILABLE, why, LATER);
    }

    public static UndecidableException deadlineExceeded() {
        return new UndecidableException(
                DEADLINE_EXCEEDED, "the request timed out", "use the dry-run service, which has a longer timeout");
    }

    /** A config's own timeout expired before the caller's deadline. */
    public static UndecidableException renderTimeout() {
        return new UndecidableException(DEADLINE_EXCEEDED, RENDER_TIMEOUT, "raise the timeout");
    }

    /** Returns true if a malformed object is the cause. This lasts until the object is fixed. */
    public boolean isForUnreadableObject() {
        return reason.equals(OBJECT_UNREADABLE);
    }

    /** Returns true if a kind is not synced or could not be read. */
    public boolean isForUnknownObjects() {
        return reason.equals(STORE_NOT_SYNCED) || reason.equals(STORE_READ_FAILED);
    }

    /** Returns true if the initial list has not finished yet. */
    public boolean isForFirstList() {
        return reason.equals(STORE_NOT_SYNCED);
    }

    /** Returns true if the caller's deadline was exceeded. */
    public boolean isForTime() {
        return reason.equals(DEADLINE_EXCEEDED) && !isForRenderTimeout();
    }

    /** Returns true if one config timed out. The caller still has time for other work. */
    public boolean isForRenderTimeout() {
        return RENDER_TIMEOUT.equals(getMessage());
    }

    /** Returns a redacted copy, for a caller who must not learn which objects are the cause. */
    public UndecidableException withoutObjects() {
        return reason.equals(DEADLINE_EXCEEDED)
                ? this
                : new UndecidableException(
                        reason, "data needed for the decision is unavailable", "ask an administrator");
    }

    public String fix() {
        return fix;
    }

    /** Stable, machine-readable reason in CamelCase. */
    public String reason() {
        return reason;
    }
}
