package io.fleetgate.dryrun.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.dryrun.plan.rendered.ConfigChange;
import io.fleetgate.dryrun.plan.rendered.ConfigProblem;
import io.fleetgate.dryrun.plan.rendered.RenderedChanges;
import io.fleetgate.dryrun.plan.rendered.RenderedPlan;
import io.fleetgate.dryrun.plan.rendered.RenderedPlanner;
import io.fleetgate.dryrun.plan.rendered.SetPreview;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.templates.preview.SetPlan;
import io.fleetgate.templates.watched.ResourceChange;
import io.fleetgate.templates.watched.ResourceChanges;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Namespaces;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans what proposals do to configs, and the proposals for non-fleet objects that configs watch. */
final class WatchedProposals {
    private final WatchedConfigs watched;
    private final List<Proposal> rest = new ArrayList<>();
    private final Map<ResourceChange, Proposal> changes = new LinkedHashMap<>();
    private final List<ObjectPlan> objects = new ArrayList<>();
    private final List<PlanProblem> problems = new ArrayList<>();
    private final List<ObjectNode> stored = new ArrayList<>();
    private final List<ObjectNode> given;
    private final Namespaces namespaces;

    /**
     * The part of a plan that belongs to templates.
     *
     * @param writes the writes to the watched objects, limited to the fields that configs see
     */
    record Part(RenderedChanges rendered, List<SetPlan> applied, List<ObjectPlan> writes, List<PlanProblem> problems) {}

    private WatchedProposals(WatchedConfigs watched, List<ObjectNode> given) {
        this.watched = watched;
        this.given = given;
        this.namespaces = given.isEmpty()
                ? watched.resources().namespaces()
                : watched.resources().namespaces().with(given);
    }

    static WatchedProposals of(WatchedConfigs watched, List<Proposal> proposals) {
        List<ObjectNode> given = proposals.stream()
                .filter(proposal -> !proposal.kind().isKnown())
                .flatMap(proposal -> proposal instanceof Proposal.Apply apply
                        ? Stream.of(apply.object().document())
                        : Stream.empty())
                .toList();
        WatchedProposals all = new WatchedProposals(watched.naming(given), given);
        proposals.forEach(all::add);
        return all;
    }

    /** The proposals that are not for watched objects. */
    List<Proposal> rest() {
        return rest;
    }

    Part plan(Snapshot base, Proposed proposed, PlanSize size, Deadline deadline) {
        RenderedChanges rendered = render(proposed, deadline);
        size.addRendered(rendered.plans());
        return new Part(rendered, applied(base, proposed, rendered, deadline), objects, problems(proposed, rendered));
    }

    /** Renders the affected configs with these changes and the proposed config changes. */
    private RenderedChanges render(Proposed proposed, Deadline deadline) {
        List<ConfigChange> configs = proposed.changes().keySet().stream()
                .flatMap(change -> ConfigChange.of(change).stream())
                .toList();
        return configs.isEmpty() && changes.isEmpty()
                ? RenderedChanges.none()
                : RenderedPlanner.plan(
                        watched,
                        configs,
                        new ResourceChanges(List.copyOf(changes.keySet())),
                        Stream.concat(stored.stream(), given.stream()).toList(),
                        deadline);
    }

    /** Previews the applier for every proposed config, changed or not, and every affected config. Sorted by config. */
    private List<SetPlan> applied(Snapshot base, Proposed proposed, RenderedChanges rendered, Deadline deadline) {
        Kind<?> kind = HapticKinds.TEMPLATE_CONFIG;
        Map<ObjectKey, FleetObject<?>> configs = new TreeMap<>();
        if (watched.cluster().isPresent()) {
            Stream.concat(
                            rendered.plans().stream().map(RenderedPlan::config),
                            rest.stream()
                                    .filter(proposal -> proposal.kind().equals(kind))
                                    .map(Proposal::key))
                    .forEach(key -> base.find(kind, key).ifPresent(config -> configs.put(key, config)));
            proposed.changes().keySet().stream()
                    .filter(change -> change.kind().equals(kind))
                    .forEach(change -> configs.put(change.key(), change.after()));
        }
        SetPreview preview = new SetPreview(
                watched, new ResourceChanges(List.copyOf(changes.keySet())), namespaces, rendered.secrets(), deadline);
        return configs.values().stream()
                .flatMap(config -> preview.of(base.find(kind, config.key()).map(found -> found), config).stream())
                .toList();
    }

    /** The problems of the proposals and of the rendered output, each located at the document that causes it. */
    private List<PlanProblem> problems(Proposed proposed, RenderedChanges rendered) {
        List<PlanProblem> all = new ArrayList<>(problems);
        for (ConfigProblem found : rendered.problems()) {
            ObjectId config = new ObjectId(HapticKinds.TEMPLATE_CONFIG, found.config());
            all.add(cause(found.config(), proposed)
                    .map(cause -> PlanProblem.at(cause, BuiltInDefaults.explain(cause, found.problem())))
                    .map(at -> new PlanProblem(config, at.problem(), at.document(), at.line()))
                    .orElseGet(() -> new PlanProblem(config, found.problem(), 0, 0)));
        }
        return all;
    }

    private void add(Proposal proposal) {
        Optional<Problem> misspelt = UnknownKinds.problem(proposal, watched.apis());
        if (misspelt.isPresent()) {
            problems.add(PlanProblem.at(proposal, misspelt.get()));
            return;
        }
        GroupVersionResource resource =
                watched.names().of(proposal.kind().groupKind(), proposal.kind().version());
        if (proposal.kind().isKnown() || !watched.watch(resource)) {
            rest.add(proposal);
            return;
        }
        switch (proposal) {
            case Proposal.Apply apply -> apply(resource, apply);
            case Proposal.Delete delete -> delete(resource, delete);
        }
    }

    private void apply(GroupVersionResource resource, Proposal.Apply apply) {
        SecretData.problems(apply.object()).forEach(problem -> problems.add(PlanProblem.at(apply, problem)));
        Optional<WatchedConfigs.Seen> seen = find(resource, apply.key());
        FleetObject<?> object =
                BuiltInDefaults.fill(SecretData.asStored(apply.object()), seen.map(WatchedConfigs.Seen::object));
        FleetObject<?> after = seen.<FleetObject<?>>map(found -> Merge.withLastApplied(
                        found.object(), Merge.updated(read(apply.kind(), found.object()), object)))
                .orElseGet(() -> Merge.created(object));
        changes.put(new ResourceChange.Put(resource, after.document()), apply);
        if (seen.isEmpty()) {
            if (!isSelected(resource, after.document())) {
                problems.add(PlanProblem.at(apply, notSelected(resource)));
            }
            objects.add(write(after, ObjectState.ABSENT, ObjectState.asStored(after)));
            return;
        }
        ObjectNode visible = seen.get().watch().visible(after.document());
        if (!Merge.asStored(visible).equals(Merge.asStored(seen.get().object()))) {
            objects.add(write(
                    after,
                    ObjectState.asStored(read(apply.kind(), seen.get().object())),
                    ObjectState.asStored(read(apply.kind(), visible))));
        }
    }

    private void delete(GroupVersionResource resource, Proposal.Delete delete) {
        changes.put(new ResourceChange.Remove(resource, delete.key()), delete);
        Optional<WatchedConfigs.Seen> seen = find(resource, delete.key());
        if (seen.isEmpty()) {
            problems.add(PlanProblem.at(delete, notSelected(resource)));
        } else {
            FleetObject<?> object = read(delete.kind(), seen.get().object());
            objects.add(write(object, ObjectState.asStored(object), ObjectState.ABSENT));
        }
    }

    private Optional<WatchedConfigs.Seen> find(GroupVersionResource resource, ObjectKey key) {
        Optional<WatchedConfigs.Seen> seen = watched.find(resource, key);
        seen.ifPresent(found -> stored.add(found.object()));
        return seen;
    }

    /** Returns true if the selection is undecidable, to avoid a false "not watched" warning. */
    private boolean isSelected(GroupVersionResource resource, ObjectNode object) {
        try {
            return watched.watches(resource).anyMatch(watch -> watch.selects(object, namespaces));
        } catch (UndecidableException e) {
            return true;
        }
    }

    /** The proposal for the config itself, else the first proposal for a resource that it watches. */
    private Optional<Proposal> cause(ObjectKey config, Proposed proposed) {
        Optional<Proposal> own = proposed.changes().entrySet().stream()
                .filter(entry -> entry.getKey().kind().equals(HapticKinds.TEMPLATE_CONFIG)
                        && entry.getKey().key().equals(config))
                .map(Map.Entry::getValue)
                .findFirst();
        return own.or(() -> changes.entrySet().stream()
                .filter(entry -> watched.configs().stream()
                        .filter(each -> each.key().equals(config))
                        .anyMatch(each ->
                                !each.watches().of(entry.getKey().resource()).isEmpty()))
                .map(Map.Entry::getValue)
                .findFirst());
    }

    private static Problem notSelected(GroupVersionResource resource) {
        return Problem.warning(
                "", Reason.NOT_WATCHED, "no config that watches " + resource + " selects it, so it has no effect");
    }

    private static ObjectPlan write(FleetObject<?> object, ObjectState from, ObjectState to) {
        return new ObjectPlan(ObjectId.of(object), ObjectPlan.Origin.CHANGE, from, to);
    }

    private static FleetObject<JsonNode> read(Kind<?> kind, ObjectNode document) {
        return FleetObject.read(Kind.unknown(kind.groupKind(), kind.version()), document);
    }
}
