package io.fleetgate.core.document;

/**
 * Limits for reading one stream. Exceeding one is a problem with the reason {@code TooLarge}.
 *
 * @param bytes size of the whole input
 * @param depth nesting levels in one document
 * @param documents documents in the stream; each list item counts as one
 * @param values maps, lists and scalars in the stream. Two bytes of input can take two hundred in memory, so this
 *     bounds memory and time where {@code bytes} does not.
 * @param copies values that aliases may expand to in the stream
 * @param text characters in one string or key
 * @param digits characters in one number
 */
public record Limits(int bytes, int depth, int documents, int values, int copies, int text, int digits) {

    /**
     * Accepts more than the API server does in one request, and a fleet in one stream at ten values per document. Two
     * such streams, of about 40 MB each, fit the webhook's heap at once.
     */
    public static final Limits DEFAULT = new Limits(8 << 20, 100, 10_000, 100_000, 50_000, 2 << 20, 400);

    /** For trusted local files, which may hold a fleet of a hundred thousand objects. */
    public static final Limits OWN_FILES = new Limits(128 << 20, 100, 200_000, 4_000_000, 50_000, 2 << 20, 400);

    /** Documents are parsed and traversed recursively, so deeper ones could overflow the stack. */
    private static final int MAX_DEPTH = 500;

    public Limits {
        if (Math.min(bytes, Math.min(documents, values)) < 1 || Math.min(copies, Math.min(text, digits)) < 0) {
            throw new IllegalArgumentException("a limit is below its minimum");
        }
        if (depth < 1 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException("depth must be between 1 and " + MAX_DEPTH + ", but is " + depth);
        }
    }
}
