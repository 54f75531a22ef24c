package io.fleetgate.tenancy.boundary;

import io.fleetgate.api.openbao.OpenBaoClusterSpec;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.openbao.SecretRef;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.core.text.PrintableText;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The Secrets that the controller may write and read for the clusters and restores of a namespace. A name may be in
 * both sets.
 */
public record Allowlist(SortedSet<String> written, SortedSet<String> read) {

    private static final String ROOT_TOKEN = "-root-token";
    private static final String UNSEAL_KEY = "-unseal-key";
    private static final List<String> TLS = List.of("-tls-ca", "-tls-server");

    /** The name suffixes of a cluster's system Secrets. */
    public static final List<String> RESERVED =
            Stream.concat(Stream.of(ROOT_TOKEN, UNSEAL_KEY), TLS.stream()).toList();

    /** Returns the Secrets that any of the clusters and restores needs. */
    public static Allowlist of(List<FleetObject<?>> occupants) {
        Allowlist all = new Allowlist(new TreeSet<>(), new TreeSet<>());
        for (FleetObject<?> occupant : occupants) {
            if (occupant.spec() instanceof OpenBaoClusterSpec cluster
                    && !occupant.name().isEmpty()) {
                all.addOwn(occupant.name(), cluster);
            }
            references(occupant).stream()
                    .filter(secret -> refusal(secret).isEmpty())
                    .forEach(secret -> all.read.add(secret.name()));
        }
        return new Allowlist(
                Collections.unmodifiableSortedSet(all.written), Collections.unmodifiableSortedSet(all.read));
    }

    /** Reports the Secret references that are excluded from the allowlist. */
    public static void check(FleetObject<?> occupant, Consumer<Problem> problems) {
        references(occupant).forEach(secret -> refusal(secret).ifPresent(problems));
    }

    private void addOwn(String name, OpenBaoClusterSpec cluster) {
        TLS.forEach(suffix -> (cluster.hasManagedTls() ? written : read).add(name + suffix));
        if (!cluster.initializesItself()) {
            written.add(name + ROOT_TOKEN);
        }
        if (cluster.hasStaticUnseal()) {
            written.add(name + UNSEAL_KEY);
        }
    }

    private static List<SecretRef> references(FleetObject<?> occupant) {
        return occupant.spec() instanceof OpenBaoClusterSpec cluster
                ? cluster.secrets()
                : OpenBaoKinds.RESTORE.cast(occupant).spec().secrets();
    }

    /** Rejects reserved names. Otherwise a user could make the controller send another cluster's keys anywhere. */
    private static Optional<Problem> refusal(SecretRef secret) {
        String quoted = PrintableText.quoted(secret.name());
        if (!DnsSubdomain.isValid(secret.name())) {
            return Optional.of(Problem.invalid(
                    secret.path(),
                    quoted + " is not a valid Secret name",
                    "use the name of a Secret in the same namespace"));
        }
        return RESERVED.stream()
                .filter(secret.name()::endsWith)
                .findFirst()
                .map(suffix -> Problem.error(
                        secret.path(),
                        Reason.SECURITY_VIOLATION,
                        quoted + " ends in " + suffix + ", which is reserved for the system Secrets of clusters",
                        "store these credentials in a Secret with a different name"));
    }
}
