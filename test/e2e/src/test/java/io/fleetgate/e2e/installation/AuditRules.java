package io.fleetgate.e2e.installation;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.controlplane.AuditEntry;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What holds for the API requests of the webhook and the operator in every test of the shared installation. */
public final class AuditRules {
    /** The resources that the webhook may list and watch, sorted. Some tests have a config that watches Ingresses. */
    public static final List<String> WATCHED = Stream.concat(
                    FleetKinds.PLURALS.stream(), Stream.of("haproxytemplateconfigs", "ingresses"))
            .sorted()
            .toList();

    private static final String WEBHOOK = FleetgateProcess.userOf(FleetgateProcess.WEBHOOK);
    private static final String OPERATOR = FleetgateProcess.userOf(FleetgateProcess.OPERATOR);

    private AuditRules() {}

    /** Checks the rules. Pass the requests of all users, because the deletion order depends on them too. */
    public static void assertKept(List<AuditEntry> entries) {
        List<AuditEntry> ofWebhook = of(WEBHOOK, entries);
        assertThat(ofWebhook.stream().map(AuditEntry::verb).distinct())
                .as("the verbs of the webhook")
                .isSubsetOf("get", "list", "watch");
        assertThat(answered(ofWebhook, "list")).isSubsetOf(WATCHED);
        assertThat(answered(ofWebhook, "watch")).isSubsetOf(WATCHED);
        // It reads its rules, and a dry-run checks that the namespace of a new object exists.
        assertThat(answered(ofWebhook, "get")).isSubsetOf("configmaps", "namespaces");

        assertThat(of(OPERATOR, entries).stream().filter(entry -> entry.isForbidden() || entry.code() == 401))
                .as("the refused requests of the operator")
                .isEmpty();
        assertThat(DeletionOrder.violations(entries, OPERATOR)).isEmpty();
    }

    /** The resources, sorted, for which requests with this verb succeeded. Discovery requests are ignored. */
    public static Set<String> answered(List<AuditEntry> entries, String verb) {
        return entries.stream()
                .filter(entry -> entry.verb().equals(verb) && entry.code() == 200)
                .map(AuditEntry::resource)
                .filter(resource -> !resource.isEmpty())
                .collect(toCollection(TreeSet::new));
    }

    private static List<AuditEntry> of(String user, List<AuditEntry> entries) {
        return entries.stream().filter(entry -> entry.user().equals(user)).toList();
    }
}
