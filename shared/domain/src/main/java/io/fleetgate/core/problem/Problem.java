package io.fleetgate.core.problem;

import java.util.List;

/**
 * An error or a warning about one object.
 *
 * @param path JSON path of the field, such as {@code spec.uniqueName}; empty for the whole object
 * @param message one sentence on what is wrong, without the object's name; has several lines only if it quotes external
 *     text
 * @param fix one sentence on what to do; empty if the message already says it, or if a warning has no specific advice
 * @param approve the digest that approves the change through an annotation; empty if it cannot be approved
 * @param rule the name of the admission rule that reported it; empty for other sources
 */
public record Problem(
        Severity severity, String path, Reason reason, String message, String fix, String approve, String rule) {

    public static Problem error(String path, Reason reason, String message, String fix) {
        return new Problem(Severity.ERROR, path, reason, message, fix, "", "");
    }

    /** An error for a value that is not allowed. */
    public static Problem invalid(String path, String message, String fix) {
        return error(path, Reason.INVALID, message, fix);
    }

    public static Problem warning(String path, Reason reason, String message, String fix) {
        return new Problem(Severity.WARNING, path, reason, message, fix, "", "");
    }

    /** A warning without a fix. Use it unless the advice tells the user something that the message does not. */
    public static Problem warning(String path, Reason reason, String message) {
        return warning(path, reason, message, "");
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    public Problem asWarning() {
        return new Problem(Severity.WARNING, path, reason, message, fix, approve, rule);
    }

    public Problem asError() {
        return new Problem(Severity.ERROR, path, reason, message, fix, approve, rule);
    }

    /** Returns a copy with the digest that approves it. */
    public Problem approvedBy(String digest) {
        return new Problem(severity, path, reason, message, fix, digest, rule);
    }

    /** Returns a copy attributed to a rule. */
    public Problem foundBy(String ruleName) {
        return new Problem(severity, path, reason, message, fix, approve, ruleName);
    }

    /** Returns {@code path: message}. */
    public String statement() {
        return (path.isEmpty() ? "" : path + ": ") + message;
    }

    /** Returns {@code path: message; fix}. */
    public String sentence() {
        return fix.isEmpty() ? statement() : statement() + "; " + fix;
    }

    /** Returns the sentence as lines. External text keeps its line breaks. */
    public List<String> lines() {
        return fix.isEmpty() ? statement().lines().toList() : List.of(sentence());
    }
}
