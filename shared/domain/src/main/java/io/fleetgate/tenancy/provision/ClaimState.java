package io.fleetgate.tenancy.provision;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.FirstFew;
import java.util.List;
import java.util.Map;

/**
 * The state of a claim, as reported in its {@code Provisioned} condition.
 *
 * @param fix empty if no action is needed or the statement includes it
 */
public record ClaimState(Cause cause, String statement, String fix) {

    /** The reasons of the condition; their wire names are API. */
    public enum Cause {
        PROVISIONED("Provisioned"),
        /** The tenant is terminating, and its boundary is kept for the remaining clusters and restores. */
        DELETION_BLOCKED("DeletionBlocked"),
        SECURITY_VIOLATION("SecurityViolation"),
        INVALID_SPEC("InvalidSpec"),
        TARGET_CHANGED("TargetChanged"),
        SUPERSEDED("Superseded"),
        NAME_TAKEN("NameTaken"),
        NAMESPACE_NOT_FOUND("NamespaceNotFound"),
        NAMESPACE_TERMINATING("NamespaceTerminating"),
        OBJECT_TERMINATING("ObjectTerminating"),
        ADMISSION_NOT_READY("AdmissionPoliciesNotReady"),
        QUOTA_EXCEEDED("QuotaExceeded"),
        WRITE_FAILED("WriteFailed"),
        /** The tenant is being deleted, and the provisioner has nothing more to do for it. */
        RELEASED("Released");

        private final String wireName;

        Cause(String wireName) {
            this.wireName = wireName;
        }

        public String wireName() {
            return wireName;
        }

        public ClaimState because(String statement) {
            return because(statement, "");
        }

        public ClaimState because(String statement, String fix) {
            return new ClaimState(this, statement, fix);
        }
    }

    /** The state of a terminating claim that needs no more cleanup. */
    public static final ClaimState RELEASED =
            Cause.RELEASED.because("is being deleted and no longer holds a namespace");

    /** Returns the state of an invalid claim. The first problem, which must exist, determines the reason. */
    static ClaimState refused(List<Problem> problems) {
        return Map.of(Reason.SECURITY_VIOLATION, Cause.SECURITY_VIOLATION, Reason.IMMUTABLE, Cause.TARGET_CHANGED)
                .getOrDefault(problems.getFirst().reason(), Cause.INVALID_SPEC)
                .because(FirstFew.of(problems.stream().map(Problem::sentence).toList()));
    }

    /** Returns the state of a claim that waits for an object to be deleted. */
    static ClaimState waitingFor(FleetObject<?> terminating) {
        return Cause.OBJECT_TERMINATING.because(
                ObjectId.of(terminating) + " is being deleted and is waiting for finalizer "
                        + FirstFew.of(terminating.metadata().finalizers()),
                "remove the finalizer");
    }

    /** The message of the condition. */
    public String message() {
        return fix.isEmpty() ? statement : statement + "; " + fix;
    }

    public boolean isProvisioned() {
        return cause == Cause.PROVISIONED || cause == Cause.DELETION_BLOCKED;
    }
}
