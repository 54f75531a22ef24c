package io.fleetgate.dryrun.authz;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.templates.config.ConfigCompiler;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.tenancy.TenancyKinds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restricts rendering to visible configs. A template can print anything that its config watches, so the caller must be
 * able to read the config and all of its watched resources.
 */
record VisibleConfigs(WatchedConfigs whole, CallerPermissions permissions) {
    /**
     * The visible configs that watch any of these resources, with the cluster view restricted to the caller's
     * permissions.
     */
    WatchedConfigs watching(Set<GroupVersionResource> resources) {
        List<TemplateConfig> visible = watchers(resources)
                .filter(config -> permissions.mayList(
                                HapticKinds.TEMPLATE_CONFIG, config.key().namespace())
                        && missingPermission(config).isEmpty())
                .toList();
        return whole.with(
                visible,
                whole.cluster()
                        .map(cluster -> (owner, time, planner) -> cluster.plan(
                                owner,
                                time,
                                view -> planner.apply(new VisibleCluster(view, permissions, whole.names())))));
    }

    Stream<TemplateConfig> watchers(Set<GroupVersionResource> resources) {
        return whole.configs().stream()
                .filter(config ->
                        config.watches().entries().stream().map(Watch::resource).anyMatch(resources::contains));
    }

    /**
     * Requires permission to read everything that a config watches.
     *
     * @throws ForbiddenException if the caller lacks it
     */
    void require(FleetObject<?> config) {
        if (ValidationEligibility.of(
                        ConfigCompiler.compile(HapticKinds.TEMPLATE_CONFIG.cast(config)),
                        ConfigScope.of(config.namespace(), whole.policy()))
                instanceof ValidationEligibility.Eligible validates) {
            missingPermission(validates.config()).ifPresent(forbidden -> {
                throw forbidden;
            });
        }
    }

    private Optional<ForbiddenException> missingPermission(TemplateConfig config) {
        return config.watches().entries().stream()
                .filter(watch -> !watch.selectsNothing())
                .flatMap(this::missingPermissions)
                .findFirst();
    }

    private Stream<ForbiddenException> missingPermissions(Watch watch) {
        if (watch.needsNamespaces() && !permissions.mayList(TenancyKinds.NAMESPACE, CallerPermissions.CLUSTER_WIDE)) {
            return Stream.of(new ForbiddenException(
                    "namespaces, which the config's namespace selector needs,", CallerPermissions.CLUSTER_WIDE));
        }
        return watch.namespaces().orElse(Set.of(CallerPermissions.CLUSTER_WIDE)).stream()
                .filter(namespace -> !permissions.mayList(watch.resource(), namespace))
                .map(namespace ->
                        new ForbiddenException(watch.resource().resource() + ", which the config watches,", namespace));
    }
}
