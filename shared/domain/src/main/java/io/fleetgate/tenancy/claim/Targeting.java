package io.fleetgate.tenancy.claim;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.tenancy.TenantPolicy;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides which namespace a tenant may target. Names are compared exactly. Only the tenant's namespace matters, not the
 * caller.
 */
public final class Targeting {

    public static final String PATH = "spec.targetNamespace";

    private Targeting() {}

    /** Returns why a tenant in namespace {@code own} may not claim {@code target}, or empty if it may. */
    public static Optional<Problem> refusal(TenantPolicy policy, String own, String target) {
        String quoted = PrintableText.quoted(target);
        if (target.isEmpty()) {
            return refusal(Reason.REQUIRED, "must be set", "set it to the namespace to provision");
        }
        if (!policy.trusts(own) && !own.equals(target)) {
            return refusal(
                    Reason.SECURITY_VIOLATION,
                    "security violation: a tenant in namespace " + PrintableText.quoted(own)
                            + " cannot target namespace " + quoted,
                    "target your own namespace, or ask an administrator to create the tenant in "
                            + FirstFew.of(new TreeSet<>(policy.trusted())));
        }
        if (!DnsLabel.isValid(target)) {
            return refusal(
                    Reason.INVALID,
                    quoted + " is not a valid namespace name",
                    "use 1 to 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit");
        }
        return policy.protects(target)
                ? refusal(
                        Reason.SECURITY_VIOLATION,
                        "security violation: namespace " + quoted + " is protected",
                        "give the tenant a namespace of its own")
                : Optional.empty();
    }

    /** Returns the error for changing the target after provisioning. */
    public static Problem immutable(String provisioned) {
        return Problem.error(
                PATH,
                Reason.IMMUTABLE,
                "cannot change once namespace " + provisioned + " is provisioned",
                "keep it, and create another tenant for another namespace");
    }

    private static Optional<Problem> refusal(Reason reason, String message, String fix) {
        return Optional.of(Problem.error(PATH, reason, message, fix));
    }
}
