package io.fleetgate.operator.runtime.events;

import java.util.Set;

/**
 * An Event that has not been sent yet.
 *
 * @param reason a machine-readable word
 * @param action a machine-readable word for what was done or attempted
 * @param note the human-readable message
 * @param subject the affected object, appended to the note if the Event can aggregate several; otherwise empty
 */
public record PendingEvent(
        EventSubject regarding, Type type, String reason, String action, String note, String subject) {
    static final String REFUSED = "Refused";
    static final String CONTENDED = "Contended";
    public static final String DELETING = "Deleting";

    private static final Set<String> RECORDED_ONCE = Set.of(REFUSED, CONTENDED, DELETING);

    public enum Type {
        NORMAL("Normal"),
        WARNING("Warning");

        private final String wireName;

        Type(String wireName) {
            this.wireName = wireName;
        }

        String wireName() {
            return wireName;
        }
    }

    public static PendingEvent normal(EventSubject regarding, String reason, String action, String note) {
        return new PendingEvent(regarding, Type.NORMAL, reason, action, note, "");
    }

    public static PendingEvent warning(EventSubject regarding, String reason, String action, String note) {
        return new PendingEvent(regarding, Type.WARNING, reason, action, note, "");
    }

    /**
     * Whether repetitions are suppressed. Rejected and contended writes are retried, and a deletion takes many writes.
     */
    boolean isRecordedOnce() {
        return RECORDED_ONCE.contains(reason);
    }
}
