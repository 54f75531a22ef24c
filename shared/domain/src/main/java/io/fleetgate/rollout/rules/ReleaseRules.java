package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.FieldProblems;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.reference.References;
import java.util.function.Consumer;

/** Rules for Releases: their ComponentVersion reference, anti-affinity and unique name. */
final class ReleaseRules {
    private static final String UNIQUE_NAME = "spec.uniqueName";
    private static final String USE_A_LABEL =
            "use 1 to 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit";
    private static final String KEEP = "keep the value, or create another Release";
    private static final CelRule CREATED_NAME = new CelRule(
            CelRule.text(UNIQUE_NAME) + " == '' || " + CelRule.text(UNIQUE_NAME) + CelRule.IS_DNS_LABEL,
            UNIQUE_NAME + ": is not a valid name for objects on targets; " + USE_A_LABEL);
    private static final CelRule NAME_STAYS = new CelRule(
            CelRule.before(CelRule.text(UNIQUE_NAME)) + " == '' || " + CelRule.isUnchanged(UNIQUE_NAME),
            UNIQUE_NAME + ": is immutable once set; " + KEEP);

    private ReleaseRules() {}

    static KindRules<ReleaseSpec> of() {
        return KindRules.of(SolarKinds.RELEASE)
                .always(
                        Rule.REQUIRED_FIELDS,
                        ReleaseRules::componentVersion,
                        FieldRules.requiredCelRules("spec.componentVersionRef.name"))
                .with(FieldRules.sameNamespace(
                        "spec.componentVersionRef",
                        ReleaseSpec::componentVersionRef,
                        "spec.componentVersionNamespace",
                        ReleaseSpec::componentVersionNamespace))
                .always(Rule.VALID_SELECTOR, ReleaseRules::antiAffinity, SelectorCelRules.at("spec.antiAffinity"))
                .onCreate(Rule.UNIQUE_NAME_FORMAT, ReleaseRules::createdName, CREATED_NAME)
                .onUpdate(Rule.IMMUTABLE_UNIQUE_NAME, ReleaseRules::uniqueNameStays, NAME_STAYS)
                .onUpdate(Rule.FIRST_UNIQUE_NAME, FirstUniqueName::check, FirstUniqueName.celRules())
                .with(ReferenceWarnings.of(
                        "spec.componentVersionRef", SolarKinds.COMPONENT_VERSION, References::componentVersion))
                .build();
    }

    private static void componentVersion(FleetObject<ReleaseSpec> release, Consumer<Problem> problems) {
        FieldProblems.requireSet(
                release.spec().componentVersionRef().name(), "spec.componentVersionRef.name", problems);
    }

    private static void antiAffinity(FleetObject<ReleaseSpec> release, Consumer<Problem> problems) {
        FieldRules.validSelector(release.spec().antiAffinity(), "spec.antiAffinity", problems);
    }

    private static void createdName(FleetObject<ReleaseSpec> release, Consumer<Problem> problems) {
        String uniqueName = release.spec().uniqueName();
        if (!uniqueName.isEmpty() && !DnsLabel.isValid(uniqueName)) {
            problems.accept(Problem.invalid(
                    UNIQUE_NAME,
                    PrintableText.quoted(uniqueName) + " is not a valid name for objects on targets",
                    USE_A_LABEL));
        }
    }

    private static void uniqueNameStays(
            FleetObject<ReleaseSpec> before, FleetObject<ReleaseSpec> after, Consumer<Problem> problems) {
        String old = before.spec().uniqueName();
        if (!old.isEmpty() && !old.equals(after.spec().uniqueName())) {
            String what = after.spec().uniqueName().isEmpty()
                    ? "cannot be cleared"
                    : "cannot become " + PrintableText.quoted(after.spec().uniqueName());
            problems.accept(Problem.error(
                    UNIQUE_NAME,
                    Reason.IMMUTABLE,
                    "is immutable once set: " + PrintableText.quoted(old) + " " + what,
                    KEEP));
        }
    }
}
