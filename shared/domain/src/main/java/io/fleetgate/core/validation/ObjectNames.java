package io.fleetgate.core.validation;

import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names that the API server accepts. It refuses others before it calls a webhook. */
public final class ObjectNames {

    private static final int MAX_LABEL_LENGTH = 63;
    private static final int MAX_SUBDOMAIN_LENGTH = 253;

    /** Kinds whose names are DNS labels. */
    private static final Set<String> LABELS = Set.of("Namespace", "Service", "StatefulSet.apps");

    /** Kinds whose names become part of a label value. */
    private static final Map<String, Integer> SHORT = Map.of("CronJob.batch", 52, "Job.batch", MAX_LABEL_LENGTH);

    /** Built-in kinds whose names are DNS subdomains, as those of all custom resources are. Others, such as Roles, allow more. */
    private static final Set<String> SUBDOMAINS = Set.of(
            "ConfigMap",
            "Endpoints",
            "LimitRange",
            "Node",
            "PersistentVolume",
            "PersistentVolumeClaim",
            "Pod",
            "ResourceQuota",
            "Secret",
            "ServiceAccount",
            "DaemonSet.apps",
            "Deployment.apps",
            "ReplicaSet.apps",
            "CronJob.batch",
            "Job.batch",
            "HorizontalPodAutoscaler.autoscaling",
            "EndpointSlice.discovery.k8s.io",
            "Ingress.networking.k8s.io",
            "IngressClass.networking.k8s.io",
            "NetworkPolicy.networking.k8s.io");

    private ObjectNames() {}

    /** Errors of the name and the namespace; an empty one is not checked. */
    public static List<Problem> problems(GroupKind kind, ObjectKey key) {
        return Stream.concat(name(kind, key.name()).stream(), label("metadata.namespace", key.namespace()).stream())
                .toList();
    }

    private static Optional<Problem> name(GroupKind kind, String name) {
        if (LABELS.contains(kind.toString())) {
            return label("metadata.name", name);
        }
        int longest = SHORT.getOrDefault(kind.toString(), MAX_SUBDOMAIN_LENGTH);
        boolean needsSubdomain = SUBDOMAINS.contains(kind.toString()) || !BuiltInKinds.hasGroup(kind.group());
        return name.isEmpty() || !needsSubdomain || (DnsSubdomain.isValid(name) && name.length() <= longest)
                ? Optional.empty()
                : invalid("metadata.name", name, longest + " of a-z, 0-9, '-' and '.'");
    }

    private static Optional<Problem> label(String path, String name) {
        return name.isEmpty() || DnsLabel.isValid(name)
                ? Optional.empty()
                : invalid(path, name, MAX_LABEL_LENGTH + " of a-z, 0-9 and '-'");
    }

    private static Optional<Problem> invalid(String path, String name, String rule) {
        return Optional.of(Problem.invalid(
                path,
                PrintableText.quoted(name) + " is not a valid name",
                "use 1 to " + rule + ", beginning and ending with a letter or digit"));
    }
}
