package io.fleetgate.operator.access;

import io.fleetgate.admission.Feature;
import io.fleetgate.operator.runtime.gateway.Permission;
import java.util.List;
import java.util.stream.Stream;

/**
 * One RBAC rule.
 *
 * @param purpose why it is needed, in a few words
 * @param resources plural resource names, each optionally followed by {@code /subresource}
 * @param names the resource names; empty for any
 * @param features the rule is needed if one of these is enabled; empty if it is always needed
 */
public record AccessRule(
        String purpose,
        String group,
        List<String> resources,
        List<String> names,
        List<String> verbs,
        List<String> features) {

    public AccessRule(String purpose, String group, List<String> resources, List<String> names, List<String> verbs) {
        this(purpose, group, resources, names, verbs, List.of());
    }

    AccessRule neededBy(Feature... users) {
        return new AccessRule(
                purpose,
                group,
                resources,
                names,
                verbs,
                Stream.of(users).map(Feature::toString).toList());
    }

    Stream<Permission> permissions() {
        return resources.stream()
                .flatMap(resource -> verbs.stream().map(verb -> new Permission(group, resource, verb)));
    }
}
