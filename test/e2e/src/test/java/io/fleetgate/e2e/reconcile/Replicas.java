package io.fleetgate.e2e.reconcile;

import static io.fleetgate.e2e.installation.FleetgateProcess.OPERATOR;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.process.ManagedProcess;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Operator replicas that reconcile one fleet. The audit log shows which replica wrote when. */
final class Replicas {
    static final Duration LEASE_DURATION = Duration.ofSeconds(8);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(1);

    /** How often a standby reads the Lease at most until it expires: four times in each retry period. */
    static final long READS_UNTIL_EXPIRY = 4 * LEASE_DURATION.dividedBy(RETRY_PERIOD);

    private final Installation installation;
    private final KubernetesClient administrator;
    private final Fleet fleet;
    private final long start;
    private final Instant begin = Instant.now();
    private final List<FleetgateProcess> running = new ArrayList<>();
    private Optional<FleetgateProcess> frozen = Optional.empty();

    /**
     * A change of the replica that writes.
     *
     * @param gap the time between the old leader's last write and the new leader's first
     * @param leaseReads how often the new leader read the Lease in that time; unlike the time, this does not grow on a slow machine
     */
    record Handover(Duration gap, long leaseReads) {}

    Replicas(Installation installation) throws IOException, InterruptedException {
        this.installation = installation;
        this.start = installation.controlPlane().auditLog().length();
        this.administrator = Administrator.client(installation.controlPlane());
        this.fleet = new Fleet(
                administrator, installation.newUnregisteredNamespace("takeover").name());
    }

    Fleet fleet() {
        return fleet;
    }

    /** Starts two replicas. */
    void start() throws IOException, InterruptedException {
        startOneMore();
        startOneMore();
    }

    void startOneMore() throws IOException, InterruptedException {
        running.add(FleetgateProcess.start(
                installation.controlPlane(),
                OPERATOR,
                "operator-" + fleet.namespace() + "-" + System.nanoTime(),
                "--namespaces=" + fleet.namespace(),
                "--lease-duration=" + LEASE_DURATION.toSeconds() + "s",
                "--lease-renew-deadline=6s",
                "--lease-retry-period=" + RETRY_PERIOD.toSeconds() + "s"));
    }

    void killLeader() throws IOException, InterruptedException {
        removed(leader()).kill();
    }

    void stopLeader() throws IOException, InterruptedException {
        removed(leader()).close();
    }

    /** Freezes the leader until it is thawed, and waits until another replica leads. */
    void freezeLeader() throws IOException, InterruptedException {
        var leader = removed(leader());
        leader.signal("STOP");
        frozen = Optional.of(leader);
        var _ = leader();
    }

    void thaw() throws IOException, InterruptedException {
        var thawed = frozen.orElseThrow();
        thawed.signal("CONT");
        frozen = Optional.empty();
        running.addFirst(thawed);
        thawed.await(() -> !isLeader(thawed));
    }

    /** Waits for a condition that the running replicas bring about. */
    void await(ManagedProcess.Readiness condition) throws IOException, InterruptedException {
        running.getLast().await(condition);
    }

    /** Waits until a replica is the leader, has cached all stored objects, and is idle. */
    void awaitReconciled() throws IOException, InterruptedException {
        await(() -> any(replica -> replica.hasReconciled(StoredFleet.list(administrator)))
                .isPresent());
    }

    /** The changes of the replica that writes to the fleet. */
    List<Handover> pauses() throws IOException {
        return gapsBetweenWriters(entry -> entry.namespace().equals(fleet.namespace()));
    }

    /** Like {@link #pauses}, for writes to the Lease. */
    List<Handover> handovers() throws IOException {
        return gapsBetweenWriters(entry -> entry.resource().equals("leases"));
    }

    void close() throws IOException, InterruptedException {
        try (administrator) {
            if (frozen.isPresent()) {
                frozen.get().kill();
            }
            running.forEach(FleetgateProcess::close);
        }
        // A killed replica has not released the Lease, and the operator of the next test would wait for it.
        installation
                .controlPlane()
                .kubectl("delete", "lease", OPERATOR, "--namespace", FleetgateProcess.NAMESPACE, "--ignore-not-found")
                .output();
    }

    private List<Handover> gapsBetweenWriters(Predicate<AuditEntry> filter) throws IOException {
        List<Handover> changes = new ArrayList<>();
        List<String> leaseReaders = new ArrayList<>();
        AuditEntry last = null;
        for (AuditEntry entry : executedRequests()) {
            if (entry.verb().equals("get") && entry.resource().equals("leases")) {
                leaseReaders.add(credential(entry));
            } else if (entry.isWrite() && filter.test(entry)) {
                if (last != null && !credential(entry).equals(credential(last))) {
                    changes.add(new Handover(
                            Duration.between(last.received(), entry.received()),
                            Collections.frequency(leaseReaders, credential(entry))));
                }
                last = entry;
                leaseReaders.clear();
            }
        }
        return changes;
    }

    /** Only executed requests count: a thawed leader may still send the headers of a write, but no body. */
    private List<AuditEntry> executedRequests() throws IOException {
        return installation
                .controlPlane()
                .auditLog()
                .entriesFrom(start)
                .filter(entry -> entry.user().equals(FleetgateProcess.userOf(OPERATOR)))
                .filter(entry -> entry.received().isAfter(begin))
                .filter(entry -> entry.code() < HttpURLConnection.HTTP_MULT_CHOICE)
                .sorted(Comparator.comparing(AuditEntry::received))
                .toList();
    }

    /** Each replica has a token of its own. */
    private static String credential(AuditEntry entry) {
        return entry.json()
                .at("/user/extra/authentication.kubernetes.io~1credential-id/0")
                .asText();
    }

    private FleetgateProcess leader() throws IOException, InterruptedException {
        List<FleetgateProcess> found = new ArrayList<>();
        await(() -> any(Replicas::isLeader).map(found::add).orElse(false));
        return found.getFirst();
    }

    private FleetgateProcess removed(FleetgateProcess replica) {
        running.remove(replica);
        return replica;
    }

    private Optional<FleetgateProcess> any(ReplicaCondition condition) throws IOException, InterruptedException {
        for (var replica : running) {
            if (condition.holdsFor(replica)) {
                return Optional.of(replica);
            }
        }
        return Optional.empty();
    }

    private static boolean isLeader(FleetgateProcess replica) throws IOException, InterruptedException {
        return replica.metrics().get("fleetgate_operator_leader") == 1;
    }

    @FunctionalInterface
    private interface ReplicaCondition {
        boolean holdsFor(FleetgateProcess replica) throws IOException, InterruptedException;
    }
}
