package io.fleetgate.core.document;

/** Tracks the {@link Limits} while one stream is read. Readers charge the budget before they allocate. */
final class Budget {
    private static final int VALUES_PER_CHECKPOINT = 256;

    private final Limits limits;
    private final Runnable checkpoint;
    private int documents;
    private int values;
    private int copies;
    private long copiedText;
    private boolean exhausted;

    /** @param checkpoint called periodically while values are read; may throw to abort */
    Budget(Limits limits, Runnable checkpoint) {
        this.limits = limits;
        this.checkpoint = checkpoint;
    }

    /** Returns true if a stream-wide limit was exceeded, so the rest of the stream must not be read. */
    boolean isExhausted() {
        return exhausted;
    }

    void chargeDocument(int line) throws DocumentException {
        if (++documents > limits.documents()) {
            throw exhausted(
                    line,
                    "exceeds the limit of " + limits.documents() + " documents",
                    "send fewer documents at a time");
        }
    }

    void chargeValue(int line) throws DocumentException {
        if (values % VALUES_PER_CHECKPOINT == 0) {
            checkpoint.run();
        }
        if (++values > limits.values()) {
            throw exhausted(
                    line, "exceeds the limit of " + limits.values() + " values", "send fewer documents at a time");
        }
    }

    /** Charges for a value copied by an alias. */
    void chargeCopy(int line, int characters) throws DocumentException {
        copiedText += characters;
        if (++copies > limits.copies() || copiedText > limits.bytes()) {
            throw exhausted(line, "has aliases that expand to too much data", "use fewer aliases");
        }
    }

    /** Refunds the values of a failed parse that is about to be retried in another format. */
    void refundValuesTo(int earlier) {
        values = earlier;
    }

    int valuesCharged() {
        return values;
    }

    void checkDepth(int line, int depth) throws DocumentException {
        if (depth > limits.depth()) {
            throw DocumentException.tooLarge(
                    line, "is nested deeper than " + limits.depth() + " levels", "reduce the nesting");
        }
    }

    void checkText(int line, String text) throws DocumentException {
        if (text.length() > limits.text()) {
            throw DocumentException.tooLarge(
                    line, "contains a string longer than " + limits.text() + " characters", "shorten the string");
        }
    }

    void checkNumber(int line, String number) throws DocumentException {
        if (number.length() > limits.digits()) {
            throw DocumentException.tooLarge(
                    line,
                    "contains a number with more than " + limits.digits() + " digits",
                    "put it in quotes if it is not meant as a number");
        }
    }

    private DocumentException exhausted(int line, String message, String fix) {
        exhausted = true;
        return DocumentException.tooLarge(line, message, fix);
    }
}
