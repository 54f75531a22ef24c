package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.PrintableText;
import java.util.function.Consumer;

/**
 * Warns when {@code spec.uniqueName} is first set on an existing Release. That is allowed, because the field is
 * immutable only once set. If it differs from the effective name, the release is uninstalled and reinstalled on every
 * target.
 */
final class FirstUniqueName {
    private static final String PATH = "spec.uniqueName";

    private FirstUniqueName() {}

    static void check(FleetObject<ReleaseSpec> before, FleetObject<ReleaseSpec> after, Consumer<Problem> problems) {
        String name = after.spec().uniqueName();
        if (!before.spec().uniqueName().isEmpty() || name.isEmpty()) {
            return;
        }
        String effective = before.status().path("effectiveUniqueName").asText("");
        if (!effective.isEmpty() && !effective.equals(name)) {
            problems.accept(Problem.warning(
                    PATH,
                    Reason.IDENTITY_MOVES,
                    "changes the effective unique name from " + PrintableText.quoted(effective) + " to "
                            + PrintableText.quoted(name) + ", so the release is uninstalled and reinstalled",
                    "use " + PrintableText.quoted(effective) + " to keep the installed release"));
        }
        if (!DnsLabel.isValid(name)) {
            problems.accept(Problem.warning(
                    PATH,
                    Reason.INVALID,
                    PrintableText.quoted(name) + " is not a valid name for objects on targets",
                    "choose a DNS label, because the field is immutable once set"));
        }
    }

    static CelRule[] celRules() {
        String name = CelRule.text(PATH);
        String unlessFirst = CelRule.before(name) + " != '' || " + name + " == '' || ";
        return new CelRule[] {
            new CelRule(
                    unlessFirst + CelRule.before(CelRule.text("status.effectiveUniqueName")) + " in ['', string(" + name
                            + ")]",
                    PATH
                            + ": changes the effective unique name; use the value of status.effectiveUniqueName to keep the installed release"),
            new CelRule(
                    unlessFirst + name + CelRule.IS_DNS_LABEL,
                    PATH + ": is not a valid name for objects on targets; choose a DNS label")
        };
    }
}
