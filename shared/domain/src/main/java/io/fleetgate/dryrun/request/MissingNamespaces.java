package io.fleetgate.dryrun.request;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.plan.PlanProblem;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.preview.Lookup;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the objects that cannot be created because their namespace does not exist or is terminating. */
final class MissingNamespaces {

    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");

    private MissingNamespaces() {}

    /**
     * Reads each namespace once.
     *
     * @param created new objects, each of a kind that the caller may list in its namespace
     * @param given the namespaces that the change applies
     */
    static List<PlanProblem> problems(
            LiveCluster cluster, List<Proposal.Apply> created, Set<String> given, Deadline time) {
        Map<String, List<Proposal.Apply>> byNamespace = created.stream()
                .filter(apply -> DnsLabel.isValid(apply.key().namespace()))
                .collect(Collectors.groupingBy(apply -> apply.key().namespace(), TreeMap::new, Collectors.toList()));
        List<PlanProblem> problems = new ArrayList<>();
        byNamespace.forEach((namespace, objects) -> {
            time.check();
            Lookup lookup = cluster.read(NAMESPACES, new ObjectKey("", namespace));
            if (lookup instanceof Lookup.Found || !given.contains(namespace)) {
                problem(namespace, lookup)
                        .ifPresent(problem -> objects.forEach(apply -> problems.add(PlanProblem.at(apply, problem))));
            }
        });
        return problems;
    }

    private static Optional<Problem> problem(String namespace, Lookup lookup) {
        String subject = "namespace " + PrintableText.quoted(namespace);
        return switch (lookup) {
            case Lookup.Found(ObjectNode object) ->
                object.path("metadata").hasNonNull("deletionTimestamp")
                        ? Optional.of(Problem.invalid(
                                "metadata.namespace",
                                subject + " is being deleted and accepts no new objects",
                                "use another namespace, or create it again after the deletion has finished"))
                        : Optional.empty();
            case Lookup.Missing() ->
                Optional.of(Problem.error(
                        "metadata.namespace",
                        Reason.NOT_FOUND,
                        subject + " does not exist",
                        "correct the name, or add the Namespace to the change"));
            case Lookup.Failed(String cause) ->
                Optional.of(Problem.warning(
                        "metadata.namespace",
                        Reason.NOT_COMPUTED,
                        "cannot check whether " + subject + " exists: " + cause,
                        "try again, or check that the webhook may get namespaces"));
        };
    }
}
