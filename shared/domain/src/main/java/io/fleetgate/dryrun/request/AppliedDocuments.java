package io.fleetgate.dryrun.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.LastApplied;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.dryrun.authz.VisiblePlanner;
import io.fleetgate.dryrun.plan.PlanProblem;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.templates.config.ConfigCompiler;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.preview.Lookup;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.tenancy.TenancyKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Does for one dry-run what happens before admission: merges each document with the stored object as an apply would, and finds the
 * errors for which the apply would fail. Call {@link #merge} for every proposal first.
 */
final class AppliedDocuments {

    private final VisiblePlanner planner;
    private final DryRunOptions options;
    private final List<PlanProblem> problems = new ArrayList<>();
    private final KeptLabels kept = new KeptLabels();
    private final KeptFields keptFields = new KeptFields();
    private final List<Applied> applied = new ArrayList<>();

    /** A document as it is sent, and the stored object if there is one. */
    private record Applied(Proposal.Apply sent, Optional<ObjectNode> stored) {}

    AppliedDocuments(VisiblePlanner planner, DryRunOptions options) {
        this.planner = planner;
        this.options = options;
    }

    /** Returns a proposal for the whole object that would be stored. */
    Proposal merge(Proposal proposal) {
        if (!(proposal instanceof Proposal.Apply apply) || apply.isWhole()) {
            return proposal;
        }
        Optional<ObjectNode> stored = stored(apply);
        ObjectNode given = apply.object().document();
        Proposal.Apply sent = manager().isPresent() ? apply : with(apply, ClientSideApply.withoutNulls(given));
        applied.add(new Applied(sent, stored));
        return stored.map(object -> with(apply, withDefaults(apply, merged(apply, object))))
                .orElse(sent);
    }

    /** The reasons why the apply would fail. */
    List<PlanProblem> problems() {
        List<PlanProblem> all = new ArrayList<>(problems);
        List<Proposal.Apply> created = new ArrayList<>();
        Set<GroupVersionResource> watched = watchedResources();
        PublishedApis apis = planner.watched()
                .apis()
                .with(applied.stream()
                        .map(each -> each.sent().object().document())
                        .toList());
        for (Applied each : applied) {
            Proposal.Apply sent = each.sent();
            if (sent.kind().isKnown() || isNamespace(sent) || (watched.contains(resource(sent)) && mayList(sent))) {
                planner.time().check();
                validate(each, apis).forEach(problem -> all.add(PlanProblem.at(sent, problem)));
                if (each.stored().isEmpty() && !isNamespace(sent)) {
                    created.add(sent);
                }
            }
        }
        cluster()
                .ifPresent(cluster ->
                        all.addAll(MissingNamespaces.problems(cluster, created, givenNamespaces(), planner.time())));
        return all;
    }

    List<String> notes() {
        return Stream.concat(kept.notes().stream(), keptFields.notes().stream()).toList();
    }

    /** Merges the document as it was written: a schema drops its nulls, and adds defaults that would overwrite stored values. */
    private ObjectNode merged(Proposal.Apply apply, ObjectNode stored) {
        ObjectNode given = TrackingMetadata.addedTo(apply.source().json(), stored);
        PreviousApply previous = PreviousApply.of(stored, given);
        boolean hasManagers = !stored.at("/metadata/managedFields").isEmpty();
        if (manager().isPresent()
                && (hasManagers || (apply.kind().isKnown() && previous instanceof PreviousApply.Unknown))) {
            return appliedOnServer(apply, stored, manager().get());
        }

        return switch (previous) {
            case PreviousApply.ByKubectl(JsonNode document) -> ClientSideApply.merge(stored, document, given);
            case PreviousApply.ByTool(JsonNode fields) -> ClientSideApply.merge(stored, fields, given);
            // The second merge only removes what the document sets to null.
            case PreviousApply.OnServer(String manager) ->
                ClientSideApply.merge(stored, stored, new ServerSideApply(stored, given, manager).merged());
            case PreviousApply.None() -> {
                ObjectNode merged = ClientSideApply.merge(stored, MissingNode.getInstance(), given);
                keptFields.add(apply.object(), merged);
                yield merged;
            }
            case PreviousApply.Unknown() -> {
                ObjectNode content = stored.objectNode().setAll(stored);
                ObjectNode merged = ClientSideApply.merge(stored, content.without("metadata"), given);
                kept.add(apply.object(), merged);
                KeptLabels.selectedBy(planner, apply.object(), merged)
                        .ifPresent(warning -> problems.add(PlanProblem.at(apply, warning)));
                yield merged;
            }
        };
    }

    private ObjectNode withDefaults(Proposal.Apply apply, ObjectNode merged) {
        return apply.kind().isKnown() ? merged : planner.watched().apis().defaulted(merged, planner.time());
    }

    /** Conflicts are reported for our kinds only: the lists of other kinds may have a manager for each item. */
    private ObjectNode appliedOnServer(Proposal.Apply apply, ObjectNode stored, String manager) {
        ServerSideApply result = new ServerSideApply(
                stored, TrackingMetadata.addedTo(apply.object().document(), stored), manager);
        if (apply.kind().isKnown() && !options.has(DryRunOption.FORCE, "true")) {
            result.conflicts().forEach(conflict -> problems.add(PlanProblem.at(apply, conflict)));
        }
        return result.merged();
    }

    private List<Problem> validate(Applied each, PublishedApis apis) {
        FleetObject<?> sent = each.sent().object();
        List<Problem> found = new ArrayList<>(
                sent.kind().isKnown()
                        ? DocumentValidation.ofOwnKind(sent, each.stored())
                        : DocumentValidation.ofOtherKind(sent.document(), each.stored(), apis, planner.time()));
        boolean usesOtherTool = each.stored()
                .map(stored -> PreviousApply.of(stored, sent.document()))
                .filter(previous ->
                        previous instanceof PreviousApply.OnServer || previous instanceof PreviousApply.ByTool)
                .isPresent();
        if (manager().isEmpty() && !usesOtherTool) {
            DocumentValidation.lastAppliedSize(sent.document(), each.stored()).ifPresent(found::add);
        }
        return found;
    }

    private Optional<ObjectNode> stored(Proposal.Apply apply) {
        if (apply.kind().isKnown()) {
            return planner.whole().find(apply.kind(), apply.key()).map(FleetObject::document);
        }
        return mayList(apply)
                ? planner.watched().find(resource(apply), apply.key()).map(seen -> withHistory(apply, seen.object()))
                : Optional.empty();
    }

    /** The cache of watched objects drops managedFields and the last-applied annotation, so they are read when needed. */
    private ObjectNode withHistory(Proposal.Apply apply, ObjectNode cached) {
        planner.time().check();
        Lookup lookup = cluster()
                .map(cluster -> cluster.read(resource(apply), apply.key()))
                .orElseGet(Lookup.Missing::new);
        if (lookup instanceof Lookup.Failed(String cause)) {
            problems.add(PlanProblem.at(
                    apply,
                    Problem.warning(
                            "",
                            Reason.NOT_COMPUTED,
                            "cannot read which fields the previous apply set, so the plan may keep or remove the wrong fields: "
                                    + cause,
                            "try again")));
        }
        if (!(lookup instanceof Lookup.Found(ObjectNode live))) {
            return cached;
        }
        ObjectNode object = cached.deepCopy();
        live.path("metadata")
                .optional("managedFields")
                .ifPresent(entries -> object.withObjectProperty("metadata").set("managedFields", entries));
        live.at("/metadata/annotations")
                .optional(LastApplied.ANNOTATION)
                .ifPresent(text -> object.withObject("/metadata/annotations").set(LastApplied.ANNOTATION, text));
        return object;
    }

    /** The resources that a stored config or a config in the change watches. */
    private Set<GroupVersionResource> watchedResources() {
        Stream<TemplateConfig> proposed = applied.stream()
                .map(each -> each.sent().object())
                .filter(object -> object.kind().isKnown() && object.kind().equals(HapticKinds.TEMPLATE_CONFIG))
                .flatMap(config -> ConfigCompiler.compile(HapticKinds.TEMPLATE_CONFIG.cast(config))
                                instanceof TemplateConfig compiled
                        ? Stream.of(compiled)
                        : Stream.empty());
        return applied.stream().allMatch(each -> each.sent().kind().isKnown())
                ? Set.of()
                : Stream.concat(planner.watched().configs().stream(), proposed)
                        .flatMap(config -> config.watches().entries().stream())
                        .map(Watch::resource)
                        .collect(Collectors.toSet());
    }

    private Set<String> givenNamespaces() {
        return applied.stream()
                .map(Applied::sent)
                .filter(AppliedDocuments::isNamespace)
                .map(apply -> apply.key().name())
                .collect(Collectors.toSet());
    }

    private static boolean isNamespace(Proposal proposal) {
        return proposal.kind().equals(TenancyKinds.NAMESPACE);
    }

    private boolean mayList(Proposal proposal) {
        return planner.permissions().mayList(resource(proposal), proposal.key().namespace());
    }

    private GroupVersionResource resource(Proposal proposal) {
        return planner.watched()
                .names()
                .of(proposal.kind().groupKind(), proposal.kind().version());
    }

    private Optional<LiveCluster> cluster() {
        return planner.watched().cluster();
    }

    private Optional<String> manager() {
        return options.find(DryRunOption.FIELD_MANAGER);
    }

    private static Proposal.Apply with(Proposal.Apply apply, ObjectNode document) {
        return Proposal.Apply.whole(FleetObject.read(apply.kind(), document), apply.source());
    }
}
