package io.fleetgate.tenancy.rules;

import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.openbao.OpenBaoTenantSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.boundary.Allowlist;
import io.fleetgate.tenancy.boundary.StoredBoundary;
import io.fleetgate.tenancy.claim.Claim;
import io.fleetgate.tenancy.claim.ClaimSize;
import io.fleetgate.tenancy.claim.Claims;
import io.fleetgate.tenancy.claim.Targeting;
import io.fleetgate.tenancy.preview.BoundaryWarnings;
import io.fleetgate.tenancy.preview.TenantPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The admission rules for tenants, clusters and restores. The provisioner applies the same rules to stored objects. */
public record TenantRules(TenantPolicy policy) {
    private static final KindRules<?> CLUSTER = ofOccupant(
            OpenBaoKinds.CLUSTER,
            "spec.unseal.credentialsSecretRef.name",
            "spec.backup.target.credentialsSecretRef.name",
            "spec.backup.tokenSecretRef.name",
            "spec.upgrade.tokenSecretRef.name");
    private static final KindRules<?> RESTORE = ofOccupant(
            OpenBaoKinds.RESTORE, "spec.tokenSecretRef.name", "spec.source.target.credentialsSecretRef.name");

    /** Returns the object rules of a kind, or empty for a kind of another group. */
    public Optional<KindRules<?>> of(Kind<?> kind) {
        return Stream.<KindRules<?>>of(
                        KindRules.of(OpenBaoKinds.TENANT)
                                .always(
                                        Rule.TENANT_SPEC,
                                        (tenant, problems) ->
                                                claim(tenant).problems().forEach(problems))
                                .onUpdate(Rule.TENANT_SPEC, this::checkTarget)
                                .build(),
                        CLUSTER,
                        RESTORE)
                .filter(rules -> rules.kind().equals(kind))
                .findFirst();
    }

    /**
     * Checks a new claim on a namespace that another claim holds. Returns a warning if it takes over, otherwise an
     * error. The new claim always counts as newer, because timestamps have only second precision.
     *
     * @param together the base with the whole change set applied
     */
    public Optional<Problem> conflict(Snapshot base, Snapshot together, Change change) {
        if (!isNewClaim(change)) {
            return Optional.empty();
        }
        Claim newClaim = claim(change.after());
        String namespace = newClaim.namespace();
        StoredBoundary stored = new StoredBoundary(together, namespace);
        List<Claim> claims = Claims.on(together, namespace, policy).all();
        if (!newClaim.isTrusted()
                && together.requiring(Part.NOTHING)
                                .inNamespace(OpenBaoKinds.TENANT, namespace)
                                .size()
                        > ClaimSize.MOST_CLAIMS) {
            return Optional.of(Problem.error(
                    "",
                    Reason.TOO_LARGE,
                    "namespace " + namespace + " already has the maximum of " + ClaimSize.MOST_CLAIMS + " tenants",
                    "delete unused tenants, and remove any finalizers that block their deletion"));
        }
        Set<ObjectKey> earlier = Stream.concat(
                        Claims.on(base, namespace, policy).all().stream().map(Claim::key),
                        claims.stream().map(Claim::key).takeWhile(key -> !key.equals(newClaim.key())))
                .collect(Collectors.toSet());
        return new Claims(claims.stream()
                        .filter(claim -> earlier.contains(claim.key()))
                        .toList())
                .holder(stored::isOccupied)
                .filter(holder -> !holder.tenant().isTerminating() || stored.isOccupied())
                .or(() -> new Claims(claims).lapsed().filter(_ -> !newClaim.isTrusted()))
                .map(holder -> conflict(newClaim, holder));
    }

    /** Returns warnings on how a change affects boundaries. There are none if the spec is unchanged. */
    public Stream<Problem> preview(Snapshot base, Change change, Deadline deadline) {
        if (change instanceof Change.Update(FleetObject<?> before, FleetObject<?> after)
                && before.spec().equals(after.spec())) {
            return Stream.empty();
        }
        return new TenantPlanner(policy)
                .plan(base, ChangeSet.of(change), deadline).stream()
                        .filter(plan -> !(change instanceof Change.Delete)
                                || new StoredBoundary(base, plan.namespace())
                                        .namespace()
                                        .isPresent())
                        .flatMap(plan ->
                                Stream.concat(BoundaryWarnings.obstacles(plan), BoundaryWarnings.changes(plan)));
    }

    /** Returns a warning if the operator will not reconcile an object, because no tenant provisions its namespace. */
    public Optional<Problem> missingHandoff(Snapshot base, Change change) {
        String namespace = change.key().namespace();
        if (change instanceof Change.Delete
                || change.after().isTerminating()
                || new TenantPlanner(policy).isHandedOver(base, ChangeSet.of(change), namespace)) {
            return Optional.empty();
        }
        String notReconciled = "this " + change.kind().name() + " is not reconciled";
        return Optional.of(
                policy.protects(namespace)
                        ? Problem.warning(
                                "",
                                Reason.NOT_PROVISIONED,
                                notReconciled + ", because namespace " + namespace
                                        + " is protected and cannot have a tenant",
                                "move it to a namespace that has a tenant")
                        : Problem.warning(
                                "",
                                Reason.NOT_PROVISIONED,
                                notReconciled + " until namespace " + namespace + " is handed over",
                                "create an OpenBaoTenant for the namespace, or check the status of its tenant"));
    }

    private boolean isNewClaim(Change change) {
        return change.kind().equals(OpenBaoKinds.TENANT)
                && !change.after().isTerminating()
                && claim(change.after()).isAuthorized()
                && !(change instanceof Change.Update update
                        && claim(update.before())
                                .namespace()
                                .equals(claim(update.after()).namespace()));
    }

    private static Problem conflict(Claim newClaim, Claim holder) {
        String other = holder.shownTo(newClaim.key().namespace());
        return newClaim.isTrusted() && !holder.isTrusted()
                ? Problem.warning(
                        Targeting.PATH,
                        Reason.SUPERSEDED,
                        "takes the namespace over from " + other + ", which becomes Superseded")
                : Problem.error(
                        Targeting.PATH,
                        Reason.SUPERSEDED,
                        "namespace " + newClaim.namespace() + " is held by " + other
                                + ", so this tenant would have no effect",
                        "change that tenant instead");
    }

    /** A target that was changed by bypassing admission may be changed back. */
    private void checkTarget(
            FleetObject<OpenBaoTenantSpec> before, FleetObject<OpenBaoTenantSpec> after, Consumer<Problem> problems) {
        Claim stored = claim(before);
        if (stored.hasBegun()
                && !List.of(stored.namespace(), before.spec().targetNamespace())
                        .contains(after.spec().targetNamespace())) {
            problems.accept(Targeting.immutable(stored.namespace()));
        }
    }

    private Claim claim(FleetObject<?> tenant) {
        return new Claim(OpenBaoKinds.TENANT.cast(tenant), policy);
    }

    private static KindRules<?> ofOccupant(Kind<?> kind, String... secrets) {
        Stream<CelRule> celRules = Stream.of(secrets)
                .map(path -> CelRule.of(
                        "%1$s.size() <= 253 && %1$s.matches('^(%2$s)?$') && !%1$s.matches('(%3$s)$')"
                                .formatted(
                                        CelRule.text(path),
                                        CelRule.DNS_SUBDOMAIN,
                                        String.join("|", Allowlist.RESERVED)),
                        "is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name",
                        path));
        return KindRules.of(kind)
                .always(Rule.SECRET_REFERENCES, Allowlist::check, celRules.toArray(CelRule[]::new))
                .build();
    }
}
