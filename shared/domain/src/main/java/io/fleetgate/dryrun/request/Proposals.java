package io.fleetgate.dryrun.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.document.Limits;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.core.kinds.KindScopes;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.PrintedSize;
import io.fleetgate.core.object.TreeSize;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.input.InputDocument;
import io.fleetgate.dryrun.plan.PlanProblem;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The proposals of one request, at most one per object. A document proposes to apply its object. The annotation {@code
 * fleetgate.io/operation: delete} proposes its deletion, and {@code prune} its deletion if it exists. An
 * AdmissionReview proposes the operation in its request.
 */
final class Proposals {
    static final String PRUNE = "prune";

    private static final String OPERATION = InputDocument.OPERATION;
    private static final String OPERATION_PATH = "metadata.annotations['" + OPERATION + "']";

    private static final long PRINTED_PER_BYTE = 3;
    private static final int LONGEST_NAME = 1_024;
    private static final Set<String> FREE_FORM = Set.of("annotations", "values", "userdata");
    private static final KindScopes IN_NAMESPACES = (_, _) -> KindScope.NAMESPACED;

    private final String namespace;
    private final SourceMap sources;
    private final Deadline time;
    private final Limits limits;
    private long defaults;
    private long printed;
    private final WatchedConfigs watched;
    private final List<Proposal> proposals = new ArrayList<>();
    private final List<Proposal> prunes = new ArrayList<>();
    private final List<PlanProblem> problems = new ArrayList<>();
    private final Map<List<Object>, String> places = new HashMap<>();

    /**
     * Starts without proposals.
     *
     * @param watched resolves kinds that Fleetgate does not own
     * @param namespace the default for documents without a namespace
     */
    Proposals(WatchedConfigs watched, String namespace, SourceMap sources, Deadline time, Limits limits) {
        this.limits = limits;
        this.namespace = namespace;
        this.sources = sources;
        this.time = time;
        this.watched = watched;
    }

    List<Proposal> all() {
        return Stream.concat(proposals.stream(), prunes().stream()).toList();
    }

    /** Any other proposal for the same object overrides a prune. */
    List<Proposal> prunes() {
        Set<List<Object>> named = new HashSet<>(places.keySet());
        return prunes.stream()
                .filter(prune -> named.add(List.of(prune.kind(), prune.key())))
                .toList();
    }

    /** The kinds that the cluster or a CustomResourceDefinition in the request defines. */
    KindScopes served() {
        return watched.apis();
    }

    /** Whether a stored config watches a kind. */
    boolean isWatched(Kind<?> kind) {
        return watched.watch(watched.names().of(kind.groupKind(), kind.version()));
    }

    /** The errors of documents that propose nothing. */
    List<PlanProblem> problems() {
        return problems;
    }

    /** Adds what a document proposes. */
    void add(Document document, Function<Document, Proposal> reviews) {
        ObjectNode json = document.json();
        if (json.path("kind").asText().equals("AdmissionReview")
                && json.path("apiVersion").asText().startsWith("admission.k8s.io/")) {
            add(reviews.apply(document), document);
        } else {
            addObject(document);
        }
    }

    /**
     * Adds the deletion of an object that the URL names.
     *
     * @param marker {@code KIND/NAMESPACE/NAME}
     */
    void addDelete(String marker) {
        String[] parts = marker.split("/", -1);

        Kind<?> kind = FleetgateKinds.CATALOG
                .find(parts[0])
                .or(() -> watchedKind(parts[0], marker))
                .orElseThrow(() -> RefusedException.options("delete=" + marker + " names an unknown kind"));
        if (parts[1].isEmpty() == isInNamespace(kind)) {
            throw RefusedException.options("delete=" + marker + ": "
                    + (parts[1].isEmpty()
                            ? "the namespace is missing; write KIND/NAMESPACE/NAME"
                            : kind.name() + " is cluster-scoped; write KIND//NAME"));
        }
        Proposal delete = new Proposal.Delete(kind, new ObjectKey(parts[1], parts[2]), 0, 0);
        String other = places.putIfAbsent(List.of(kind, delete.key()), "delete=" + marker);
        if (other != null) {
            throw RefusedException.documents(
                    "delete=" + marker + ": " + duplicate(delete, other).sentence() + " (nothing was planned)");
        }
        proposals.add(delete);
    }

    private Optional<Kind<?>> watchedKind(String name, String marker) {
        Set<Kind<?>> called = watched.kindsCalled(name);
        if (called.size() > 1) {
            throw RefusedException.options("delete=" + marker + " is ambiguous: the kind can be "
                    + called.stream().map(kind -> kind.groupKind().toString()).collect(Collectors.joining(" or "))
                    + "; use one of these names");
        }
        return called.stream().findFirst();
    }

    private boolean isInNamespace(Kind<?> kind) {
        return kind.isKnown() || watched.apis().of(kind.apiVersion(), kind.name()) != KindScope.CLUSTER;
    }

    private void addObject(Document document) {
        boolean isOurs = FleetgateKinds.CATALOG.kindOf(document.json()).isKnown();
        (isOurs ? IN_NAMESPACES : watched.apis()).giveNamespace(document.json(), namespace);
        FleetObject<?> object = FleetgateKinds.CATALOG.read(defaulted(document));
        String operation = object.metadata().annotations().get(OPERATION);
        Proposal deletion = new Proposal.Delete(object.kind(), object.key(), document.index(), document.line());
        switch (operation) {
            case null -> add(new Proposal.Apply(object, document), document);
            case "delete" -> add(deletion, document);
            case PRUNE -> prunes.add(deletion);
            default ->
                reject(
                        document,
                        Problem.invalid(
                                OPERATION_PATH,
                                "must be delete or prune",
                                "use one of these values, or remove the annotation"));
        }
    }

    /** Limits the total size of defaults, because a CRD in the request can add large ones to thousands of documents. */
    private ObjectNode defaulted(Document document) {
        ObjectNode stored = watched.apis().defaulted(document.json(), time);
        defaults += TreeSize.of(stored) - TreeSize.of(document.json());
        if (defaults > limits.bytes()) {
            throw RefusedException.documents(
                    place(document) + ": the documents are too large after defaulting; send fewer documents");
        }
        return stored;
    }

    private void add(Proposal proposal, Document document) {
        String other = places.putIfAbsent(List.of(proposal.kind(), proposal.key()), place(document));
        if (other != null) {
            if (isPlanned(proposal.kind())) {
                reject(document, duplicate(proposal, other));
            }
            return;
        }
        Optional<Problem> tooLong =
                proposal instanceof Proposal.Apply apply ? checkSize(apply.object(), document) : Optional.empty();
        tooLong.ifPresentOrElse(problem -> reject(document, problem), () -> proposals.add(proposal));
    }

    /** kubectl accepts an object twice. That matters only if the plan depends on which of the two is stored. */
    private boolean isPlanned(Kind<?> kind) {
        return kind.isKnown() || watched.kindsCalled(kind.name()).contains(kind);
    }

    private static Problem duplicate(Proposal proposal, String other) {
        return Problem.error(
                "",
                Reason.DUPLICATE,
                proposal.kind().name() + " " + proposal.key() + " is also " + other,
                "keep one of them");
    }

    private void reject(Document document, Problem problem) {
        problems.add(PlanProblem.ofDocument(problem, document.index(), document.lineOf(problem.path())));
    }

    /** Also limits the length of names, because a plan repeats a name for every affected target. */
    private Optional<Problem> checkSize(FleetObject<?> object, Document document) {
        printed += PrintedSize.of(object.document());
        if (printed > PRINTED_PER_BYTE * limits.bytes()) {
            throw RefusedException.documents(
                    place(document) + ": written out as YAML, the documents exceed the limit of "
                            + PRINTED_PER_BYTE * limits.bytes() + " bytes; send fewer or smaller documents");
        }
        return SolarKinds.ALL.contains(object.kind())
                ? overlongNames(object.document())
                        .findFirst()
                        .map(field -> Problem.invalid(
                                "",
                                PrintableText.quoted(field) + " has more than " + LONGEST_NAME + " characters",
                                "shorten the name"))
                : Optional.empty();
    }

    private static Stream<String> overlongNames(JsonNode part) {
        return part.propertyStream()
                .filter(field -> !FREE_FORM.contains(field.getKey()))
                .flatMap(field -> field.getValue().asText().length() > LONGEST_NAME
                                && field.getKey().matches("(?i).*name(space)?")
                        ? Stream.of(field.getKey())
                        : overlongNames(field.getValue()).map(below -> field.getKey() + "." + below));
    }

    private String place(Document document) {
        return sources.place(document.index(), document.line());
    }
}
