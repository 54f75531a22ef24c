package io.fleetgate.webhook.access;

import io.fleetgate.cluster.review.Access;
import io.fleetgate.core.object.Kind;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.webhook.http.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The list permissions of one caller, checked from the widest to the narrowest. Each result is reused for the whole
 * request, so that the plan is consistent.
 */
final class ReviewedPermissions implements CallerPermissions {
    /**
     * Maximum access reviews per request. Cached reviews count too, so that the same request always gets the same
     * response. Objects that would need more reviews are hidden.
     */
    static final int MAX_REVIEWS = 500;

    private static final int MAX_NAME_LENGTH = 253;

    private final Map<Access, Boolean> reviewed = new HashMap<>();
    private final Predicate<Access> authorizer;

    ReviewedPermissions(Predicate<Access> authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public synchronized boolean mayList(String group, String resource, String namespace) {
        return allows(ANY, ANY, CLUSTER_WIDE)
                || allows(group, ANY, CLUSTER_WIDE)
                || allows(group, resource, CLUSTER_WIDE)
                || allows(group, ANY, namespace)
                || allows(group, resource, namespace);
    }

    @Override
    public synchronized void require(Kind<?> kind, String namespace) {
        if (!mayList(kind, namespace) && reviewed.size() >= MAX_REVIEWS) {
            throw ErrorCode.PLAN_TOO_LARGE.refusal("the request needs more than " + MAX_REVIEWS
                    + " access reviews; send objects from fewer namespaces in one request");
        }
        CallerPermissions.super.require(kind, namespace);
    }

    private boolean allows(String group, String resource, String namespace) {
        Access access = new Access("list", group, resource, namespace, "");
        boolean mayAsk = reviewed.size() < MAX_REVIEWS
                && Math.max(group.length(), Math.max(resource.length(), namespace.length())) <= MAX_NAME_LENGTH;
        return mayAsk ? reviewed.computeIfAbsent(access, authorizer::test) : reviewed.getOrDefault(access, false);
    }
}
