package io.fleetgate.core.selector;

import io.fleetgate.core.text.DnsSubdomain;

/** Validates label keys and values as the Kubernetes API does. The checks do not depend on the locale. */
public final class LabelSyntax {
    public static final String KEY_RULE =
            "use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.', and begins and ends with a letter or digit";
    public static final String VALUE_RULE =
            "use at most 63 letters, digits, '-', '_' or '.', beginning and ending with a letter or digit";

    private LabelSyntax() {}

    /** Whether it is a qualified name, {@code [prefix/]name}. */
    public static boolean isKey(String key) {
        int slash = key.indexOf('/');
        return slash < 0
                ? isName(key)
                : DnsSubdomain.isValid(key.substring(0, slash)) && isName(key.substring(slash + 1));
    }

    /** Whether it is a valid label value. The empty string is valid. */
    public static boolean isValue(String value) {
        return value.isEmpty() || isName(value);
    }

    private static boolean isName(String text) {
        if (text.isEmpty() || text.length() > 63) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean inner = i > 0 && i < text.length() - 1;
            if (!isAlphanumeric(c) && !(inner && (c == '-' || c == '_' || c == '.'))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAlphanumeric(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
