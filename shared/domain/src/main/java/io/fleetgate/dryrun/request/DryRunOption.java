package io.fleetgate.dryrun.request;

import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.regex.Pattern;

/** The query parameters of the dry-run service. The CLI passes its flags on as these options. */
public enum DryRunOption {
    DELETE("delete", "[^/]+/[^/]*/[^/]+", "KIND/NAMESPACE/NAME", "An object to delete. Repeatable."),
    NAMESPACE(
            "namespace",
            "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?",
            "the name of a namespace",
            "Namespace for documents that set none. Default: default."),
    FIELD_MANAGER(
            "fieldManager",
            "[ -~]{1,128}",
            "1 to 128 printable characters",
            "Plan a server-side apply with this field manager."),
    FORCE("force", "true|false", "true or false", "With true, the field manager takes over conflicting fields."),
    FILE("file", "[^\\x00-\\x1f]{1,1024}", "the path of a file", "File name to report in problems."),
    TARGETS("targets", "changed|all", "changed or all", "Which targets to list. Default: changed."),
    OBJECTS("objects", "all|change", "all or change", "With change, the operator's writes are omitted. Default: all."),
    VERBOSE(
            "verbose",
            "true|false",
            "true or false",
            "With true, text and Markdown list every target and every write of the operator."),
    UNREADABLE(
            "unreadable",
            "refuse|report",
            "refuse or report",
            "With report, unreadable and duplicate documents are errors in a denied plan of the rest, instead of status 400.");

    private final String wireName;
    private final Pattern pattern;
    private final String form;
    private final String description;

    DryRunOption(String wireName, String pattern, String form, String description) {
        this.wireName = wireName;
        this.pattern = Pattern.compile(pattern);
        this.form = form;
        this.description = description;
    }

    public String wireName() {
        return wireName;
    }

    /** The regular expression that each value must match in full. */
    public String pattern() {
        return pattern.pattern();
    }

    public String description() {
        return description;
    }

    public boolean isRepeatable() {
        return this == DELETE;
    }

    void check(List<String> values) {
        if (values.size() > 1 && !isRepeatable()) {
            throw RefusedException.options(wireName + " is given more than once; give it once");
        }
        values.stream().filter(pattern.asMatchPredicate().negate()).findFirst().ifPresent(wrong -> {
            throw RefusedException.options(wireName + " must be " + form + ", but is " + PrintableText.quoted(wrong));
        });
    }
}
