package io.fleetgate.core.rule.policy;

import java.util.Arrays;
import java.util.Optional;

/** The admission rules. The wire names are API, and their meaning never changes. */
public enum Rule {
    TYPES("types", Choice.FIXED, Mode.ENFORCE, "Every field has the correct JSON type."),
    REQUIRED_FIELDS(
            "required-fields",
            Choice.FIXED,
            Mode.ENFORCE,
            "A Release, RenderArtifact or RenderBinding sets its required fields."),
    REGISTRY_FLAVOR("registry-flavor", Choice.FIXED, Mode.ENFORCE, "A Registry with a webhookPath has a flavor."),
    REGISTRY_SCAN_INTERVAL(
            "registry-scan-interval",
            Choice.FIXED,
            Mode.ENFORCE,
            "The scanInterval of a Registry is a duration greater than zero."),
    IMMUTABLE_UNIQUE_NAME(
            "immutable-unique-name",
            Choice.FIXED,
            Mode.ENFORCE,
            "The uniqueName of a Release never changes once it is set."),
    IMMUTABLE_RENDERER_CONFIG(
            "immutable-renderer-config",
            Choice.FIXED,
            Mode.ENFORCE,
            "The type, release and bootstrap fields of a RenderTask never change."),
    CONTRADICTORY_REFERENCES(
            "contradictory-references",
            Choice.FIXED,
            Mode.ENFORCE,
            "If a reference sets both the legacy and the nested namespace field, they are equal."),
    CONFIG_STRUCTURE(
            "config-structure",
            Choice.FIXED,
            Mode.ENFORCE,
            "A HAProxyTemplateConfig has valid watched resources and settings."),
    CONFIG_TEMPLATES(
            "config-templates",
            Choice.FIXED,
            Mode.ENFORCE,
            "Every template of a HAProxyTemplateConfig compiles. In Scriggo syntax, unused snippets are exempt."),
    TENANT_SPEC(
            "tenant-spec",
            Choice.FIXED,
            Mode.ENFORCE,
            "An OpenBaoTenant targets a permitted namespace, keeps it once provisioned, and has a valid quota and limits."),
    TENANT_HOLDER(
            "tenant-holder",
            Choice.FIXED,
            Mode.ENFORCE,
            "An OpenBaoTenant does not claim a namespace in which another tenant takes precedence."),
    SECRET_REFERENCES(
            "secret-references",
            Choice.FIXED,
            Mode.ENFORCE,
            "An OpenBaoCluster or OpenBaoRestore does not refer to a system Secret of a cluster."),
    UNIQUE_NAME_FORMAT(
            "unique-name-format",
            Choice.ANY,
            Mode.ENFORCE,
            "The uniqueName of a new Release is a DNS label, so that it can name objects on targets."),
    VALID_SELECTOR(
            "valid-selector",
            Choice.ANY,
            Mode.ENFORCE,
            "The selector of a Profile and the anti-affinity of a Release are valid label selectors."),
    VALID_ROLLOUT(
            "valid-rollout",
            Choice.ANY,
            Mode.ENFORCE,
            "The version ranges and stages of a Profile are valid, and its rollout goes through one of its stages."),
    BLAST_RADIUS(
            "blast-radius",
            Choice.ANY,
            Mode.ENFORCE,
            "A change that removes a Profile's release from too many targets needs approval. Only this rule can deny a deletion."),
    FIRST_UNIQUE_NAME(
            "first-unique-name",
            Choice.ANY,
            Mode.WARN,
            "A uniqueName added to an existing Release equals its effective unique name and is a DNS label."),
    REGISTRY_HOSTNAME(
            "registry-hostname",
            Choice.ANY,
            Mode.WARN,
            "The hostname of a Registry contains no user name or password."),
    UNKNOWN_FIELDS(
            "unknown-fields",
            Choice.ANY,
            Mode.WARN,
            "An object has no unknown fields. A plan denies them in every mode, as kubectl does."),
    MISSING_GRANT(
            "missing-grant", Choice.ANY, Mode.WARN, "A ReferenceGrant permits every reference into another namespace."),
    MISSING_REFERENCE("missing-reference", Choice.ANY, Mode.WARN, "Every referenced object exists."),
    NO_EFFECT("no-effect", Choice.ANY, Mode.WARN, "A Profile names a release, and a ReferenceGrant grants something."),
    SELECTS_EVERYTHING("selects-everything", Choice.ANY, Mode.WARN, "The selector of a Profile is not empty."),
    SKIPPED_TARGETS(
            "skipped-targets",
            Choice.ANY,
            Mode.WARN,
            "Every Target that a Profile selects has the version labels that the Profile compares, and is in one of its stages."),
    TARGET_CHANGES(
            "target-changes",
            Choice.ANY,
            Mode.WARN,
            "No target gains or loses a release, or switches to another release, version, chart, values or target namespace."),
    TARGET_REINSTALLS(
            "target-reinstalls",
            Choice.ANY,
            Mode.WARN,
            "No application is uninstalled and reinstalled instead of being upgraded in place."),
    TENANT_EVICTION(
            "tenant-eviction",
            Choice.ANY,
            Mode.WARN,
            "A change does not displace another namespace's release from a target."),
    SILENT_ABSENCE(
            "silent-absence",
            Choice.ANY,
            Mode.WARN,
            "Where releases compete for a unique name, one of them is deployed."),
    PRIORITY_TIES(
            "priority-ties",
            Choice.ANY,
            Mode.WARN,
            "Competing releases have different priorities, so no tie is broken by name."),
    DUPLICATE_OUTPUT_NAMES(
            "duplicate-output-names",
            Choice.ANY,
            Mode.WARN,
            "Releases on one target are deployed under distinct names."),
    BOUNDARY_CHANGES(
            "boundary-changes",
            Choice.UP_TO_WARN,
            Mode.WARN,
            "No permission, label or quota of a tenant's namespace changes."),
    MISSING_TENANT(
            "missing-tenant",
            Choice.UP_TO_WARN,
            Mode.WARN,
            "With tenants enabled, the namespace of a Target or HAProxyTemplateConfig has a tenant."),
    LIVE_BINDINGS("live-bindings", Choice.UP_TO_WARN, Mode.WARN, "A deleted Profile or Release has no bindings."),
    STAYS_TERMINATING("stays-terminating", Choice.UP_TO_WARN, Mode.WARN, "Nothing blocks the deletion of an object.");

    private final String wireName;
    private final Choice choice;
    private final Mode defaultMode;
    private final String description;

    Rule(String wireName, Choice choice, Mode defaultMode, String description) {
        this.wireName = wireName;
        this.choice = choice;
        this.defaultMode = defaultMode;
        this.description = description;
    }

    /** The modes that a rule allows. */
    public enum Choice {
        /** Every mode. */
        ANY(Mode.OFF, Mode.ENFORCE, "choose one of these"),
        /** Off or warn. Such a rule never denies. */
        UP_TO_WARN(Mode.OFF, Mode.WARN, "choose one of these, because this rule never denies"),
        /** Always enforced, because other components rely on the rule. */
        FIXED(Mode.ENFORCE, Mode.ENFORCE, "remove the setting, because this rule is always enforced");

        private final Mode minimumMode;
        private final Mode strictest;
        private final String fix;

        Choice(Mode minimumMode, Mode strictest, String fix) {
            this.minimumMode = minimumMode;
            this.strictest = strictest;
            this.fix = fix;
        }

        public boolean permits(Mode mode) {
            return mode.compareTo(minimumMode) >= 0 && mode.compareTo(strictest) <= 0;
        }

        /** Returns the suggested fix for a mode that is not allowed. */
        String fix() {
            return fix;
        }
    }

    /** The spelling used in settings and documentation: kebab-case. */
    public String wireName() {
        return wireName;
    }

    public Choice choice() {
        return choice;
    }

    public Mode defaultMode() {
        return defaultMode;
    }

    /** Returns one sentence on what the rule requires. */
    public String description() {
        return description;
    }

    public static Optional<Rule> find(String wireName) {
        return Arrays.stream(values())
                .filter(rule -> rule.wireName.equals(wireName))
                .findFirst();
    }
}
