package io.fleetgate.tenancy.claim;

import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.openbao.OpenBaoTenantSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.tenancy.PodSecurityMode;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.ceiling.LimitRanges;
import io.fleetgate.tenancy.ceiling.Quotas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A tenant's claim on a namespace, under the installation's policy. */
public record Claim(FleetObject<OpenBaoTenantSpec> tenant, TenantPolicy policy) {

    /** Returns the namespace that the tenant has started to provision, otherwise its {@code spec.targetNamespace}. */
    public static String namespaceOf(FleetObject<OpenBaoTenantSpec> tenant) {
        String provisioned = provisionedNamespace(tenant);
        return provisioned.isEmpty() ? tenant.spec().targetNamespace() : provisioned;
    }

    /** The namespace that it claims, not the one that it is stored in. */
    public String namespace() {
        return namespaceOf(tenant);
    }

    public ObjectKey key() {
        return tenant.key();
    }

    public boolean isTrusted() {
        return policy.trusts(tenant.namespace());
    }

    /** Returns why the tenant may not claim its namespace, or empty if it is authorized. */
    public Optional<Problem> refusal() {
        return Targeting.refusal(policy, tenant.namespace(), namespace());
    }

    public boolean isAuthorized() {
        return refusal().isEmpty();
    }

    public boolean hasFinalizer() {
        return tenant.metadata().finalizers().contains(OpenBaoKinds.TENANT_FINALIZER);
    }

    /** Returns true if provisioning may have started, which makes the target immutable. */
    public boolean hasBegun() {
        return isAuthorized()
                && (hasFinalizer() || !provisionedNamespace(tenant).isEmpty());
    }

    /**
     * Returns true if the tenant provisioned its target but is no longer authorized. Only the provisioner can have
     * written that status.
     */
    public boolean hasLapsed() {
        return !isAuthorized()
                && !tenant.isTerminating()
                && !namespace().isEmpty()
                && provisionedNamespace(tenant).equals(tenant.spec().targetNamespace());
    }

    /** Returns the effective mode. A self-service claim can only tighten the installation's mode. */
    public PodSecurityMode podSecurity() {
        return PodSecurityMode.find(tenant.spec().podSecurity().mode())
                .filter(mode -> isTrusted() || mode == PodSecurityMode.ENFORCE)
                .orElse(policy.podSecurity());
    }

    /** Describes the tenant for a message. Its name is shown only in its own namespace and in trusted ones. */
    public String shownTo(String viewer) {
        return isVisibleFrom(viewer) ? "tenant " + key() : "a tenant that an administrator created";
    }

    public boolean isVisibleFrom(String viewer) {
        return policy.trusts(viewer) || viewer.equals(tenant.namespace());
    }

    /** Returns the errors in the spec. Admission denies them, and the provisioner rejects them too. */
    public List<Problem> problems() {
        return ClaimSize.problem(tenant).map(List::of).orElseGet(this::problemsOfFields);
    }

    private List<Problem> problemsOfFields() {
        OpenBaoTenantSpec spec = tenant.spec();
        List<Problem> problems = new ArrayList<>();
        Targeting.refusal(policy, tenant.namespace(), spec.targetNamespace()).ifPresent(problems::add);
        podSecurityProblem().ifPresent(problems::add);
        Optional.ofNullable(spec.quota()).ifPresent(quota -> Quotas.check(quota, problems::add));
        Optional.ofNullable(spec.limitRange()).ifPresent(range -> LimitRanges.check(range, problems::add));
        return problems;
    }

    private Optional<Problem> podSecurityProblem() {
        String path = "spec.podSecurity.mode";
        String written = tenant.spec().podSecurity().mode();
        Optional<PodSecurityMode> asked = PodSecurityMode.find(written);
        if (asked.isEmpty() && !written.isEmpty()) {
            return Optional.of(Problem.invalid(
                    path, PrintableText.quoted(written) + " is not a valid mode", "use enforce or external"));
        }
        return asked.filter(mode -> mode != podSecurity())
                .map(_ -> Problem.error(
                        path,
                        Reason.SECURITY_VIOLATION,
                        "security violation: in self-service mode Pod Security can only be tightened",
                        "remove it, or have an administrator create the tenant"));
    }

    private static String provisionedNamespace(FleetObject<?> tenant) {
        return tenant.status().path("provisionedNamespace").asText("");
    }
}
