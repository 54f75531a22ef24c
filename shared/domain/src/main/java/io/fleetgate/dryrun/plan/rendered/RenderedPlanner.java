package io.fleetgate.dryrun.plan.rendered;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.redaction.Redaction;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.validation.RenderProblems;
import io.fleetgate.templates.watched.ResourceChanges;
import io.fleetgate.templates.watched.watch.Namespaces;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.templates.webhookconfig.ExemptResources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Renders and validates the affected configs for the final state of a change set. A problem is an error if admission
 * would deny the same change, and a warning if admission does not validate it.
 */
public final class RenderedPlanner {
    /** Further differences are only counted. */
    private static final int MAX_DIFFERENCES = 1_000;

    private final WatchedConfigs watched;
    private final Deadline deadline;
    private final SecretReads secrets;
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final List<RenderedPlan> plans = new ArrayList<>();
    private int left = MAX_DIFFERENCES;

    private RenderedPlanner(WatchedConfigs watched, Deadline deadline) {
        this.watched = watched;
        this.deadline = deadline;
        this.secrets = new SecretReads(deadline);
    }

    /**
     * Plans the output of the affected configs.
     *
     * @param configs the changes to configs
     * @param changes the changes to watched objects
     * @param known every changed object, first as stored and then as proposed; provides Namespace labels and the Secret
     *     values to redact
     * @throws UndecidableException if admission could not decide either, or the deadline passes
     */
    public static RenderedChanges plan(
            WatchedConfigs watched,
            Collection<ConfigChange> configs,
            ResourceChanges changes,
            Collection<ObjectNode> known,
            Deadline deadline) {
        RenderedPlanner planner = new RenderedPlanner(watched, deadline);
        Namespaces namespaces = watched.resources().namespaces().with(known);
        known.forEach(planner::show);
        Map<ObjectKey, Runnable> tasks = new TreeMap<>();
        for (TemplateConfig config : watched.configs()) {
            if (changes.changes().stream()
                    .anyMatch(change -> !config.watches().of(change.resource()).isEmpty())) {
                tasks.put(config.key(), () -> planner.plan(config, changes, namespaces));
            }
        }
        for (ConfigChange change : configs) {
            tasks.put(change.key(), () -> planner.plan(change, changes, namespaces));
        }
        tasks.values().forEach(Runnable::run);
        return new RenderedChanges(planner.problems, planner.plans, planner.secrets);
    }

    private void show(ObjectNode object) {
        if (Redaction.isSecret(object)) {
            secrets.show(object);
        }
    }

    private void plan(TemplateConfig config, ResourceChanges changes, Namespaces namespaces) {
        ConfigRenderings renderings = renderings(config.key(), changes, namespaces);
        boolean isValidated = changes.changes().stream()
                .filter(change -> !ExemptResources.contains(
                        change.resource(), change.key().namespace()))
                .flatMap(change -> config.watches().of(change.resource()).stream())
                .anyMatch(Watch::isValidated);
        try {
            renderings.withChangedObjects(config).ifPresent(found -> {
                found.problems().forEach(problem -> add(config.key(), isValidated ? problem : problem.asWarning()));
                add(config.key(), found.plan());
            });
        } catch (UndecidableException e) {
            if (isValidated || !(e.isForUnknownObjects() || e.isForRenderTimeout())) {
                throw e;
            }
            add(config.key(), RenderProblems.notRendered(e));
        }
    }

    private void plan(ConfigChange change, ResourceChanges changes, Namespaces namespaces) {
        ConfigRenderings renderings = renderings(change.key(), changes, namespaces);
        renderings.problems(change).forEach(problem -> add(change.key(), problem));
        try {
            add(change.key(), renderings.ofChangedConfig(change));
        } catch (UndecidableException e) {
            if (!e.isForUnknownObjects() && !e.isForRenderTimeout()) {
                throw e;
            }
            if (change.after().isEmpty()) {
                add(change.key(), RenderProblems.notRendered(e));
            }
        }
    }

    private ConfigRenderings renderings(ObjectKey config, ResourceChanges changes, Namespaces namespaces) {
        return new ConfigRenderings(watched, config, changes, namespaces, secrets.forAnswer(), deadline);
    }

    private void add(ObjectKey config, Problem problem) {
        problems.add(new ConfigProblem(config, problem));
    }

    private void add(ObjectKey config, Optional<Comparison> comparison) {
        comparison.ifPresent(found -> {
            RenderedPlan plan = found.plan(config, left);
            plan.objects().shown().forEach(object -> {
                object.before().ifPresent(this::show);
                object.after().ifPresent(this::show);
            });
            left -= plan.size();
            plans.add(plan);
        });
    }
}
