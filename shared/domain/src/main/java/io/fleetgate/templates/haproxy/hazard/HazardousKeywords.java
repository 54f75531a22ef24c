package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.templates.haproxy.line.ConfigLine;
import io.fleetgate.templates.haproxy.line.Section;
import java.util.Optional;
import java.util.Set;

/** Rejects keywords that make HAProxy run or load code, change its directory or user, or read another configuration. */
final class HazardousKeywords {
    private static final Set<String> REFUSED = Set.of(
            "external-check",
            "program",
            "setenv",
            "presetenv",
            "resetenv",
            "unsetenv",
            "chroot",
            "uid",
            "gid",
            "setcap",
            "module-load",
            "module-path",
            "insecure-fork-wanted",
            "insecure-setuid-wanted",
            "ssl-engine",
            "ssl-provider",
            "ssl-provider-path",
            "backing-file",
            "default-path",
            "include");

    private static final Set<String> IDENTITY = Set.of("user", "group");
    private static final String LUA = "lua-";

    /** Other filters read their own configuration or load a library. */
    private static final Set<String> FILTERS =
            Set.of("cache", "compression", "comp-req", "comp-res", "trace", "fcgi-app", "bwlim-in", "bwlim-out");

    /** HAProxy reports an error for other negated keywords but still executes them. */
    private static final Set<String> NEGATED = Set.of("option", "log");

    private Optional<Section> section = Optional.empty();

    /**
     * Why the line is rejected, or empty. Lines must be passed in order, because some keywords depend on the section.
     */
    String in(ConfigLine line) {
        ConfigLine positive = line.withoutNegation();
        section = Section.startedBy(positive).or(() -> section);
        String keyword = positive.keyword();
        if (keyword.startsWith(".") || keyword.startsWith("[")) {
            return "a preprocessor directive or a [scope]";
        }
        if (!positive.equals(line) && !NEGATED.contains(keyword)) {
            return "\"" + line.keyword() + "\" is allowed only before \"option\" and \"log\"";
        }
        boolean isIdentity = IDENTITY.contains(keyword)
                && section.filter(Section.USERLIST::equals).isEmpty();
        if (REFUSED.contains(keyword) || keyword.startsWith(LUA) || isIdentity) {
            return "\"" + keyword + "\" is not allowed";
        }
        if (keyword.equals("filter") && !FILTERS.contains(positive.word(1))) {
            return "a filter that may read files or load libraries";
        }
        return "";
    }
}
