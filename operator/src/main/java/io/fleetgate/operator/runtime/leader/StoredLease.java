package io.fleetgate.operator.runtime.leader;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the Lease. Updates use optimistic concurrency, so one of two concurrent updates fails. */
final class StoredLease {
    private static final Logger LOG = LoggerFactory.getLogger(StoredLease.class);
    private static final Duration RELEASED = Duration.ofSeconds(1);
    private static final int RELEASE_ATTEMPTS = 3;
    private static final String NO_RESPONSE = "no valid response from the API server";
    private static final ZonedDateTime UNKNOWN = Instant.EPOCH.atZone(ZoneOffset.UTC);

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private final Duration defaultDuration;
    private volatile List<String> errors = List.of();

    /**
     * Creates an accessor for one Lease.
     *
     * @param defaultDuration used if the Lease has no {@code leaseDurationSeconds}
     */
    StoredLease(KubernetesClient client, String namespace, String name, Duration defaultDuration) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
        this.defaultDuration = defaultDuration;
    }

    /** The current error in reading or writing the Lease, if there is one. */
    List<String> errors() {
        return errors;
    }

    @Nullable
    Lease read() {
        return call(() -> client.leases().inNamespace(namespace).withName(name).get());
    }

    void create(LeaderElectionRecord record) {
        Lease lease = withRecord(record, new LeaseBuilder())
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .build();
        call(() -> client.resource(lease).create());
    }

    /** Updates the leader record and preserves all other fields. */
    void replace(Lease read, LeaderElectionRecord record) {
        Lease lease = withRecord(record, new LeaseBuilder(read)).build();
        call(() -> client.resource(lease).update());
    }

    /** Releases the Lease if this replica holds it, so that others need not wait for it to expire. */
    void release(String identity) {
        for (int attempt = 1; attempt <= RELEASE_ATTEMPTS; attempt++) {
            Lease lease = read();
            if (lease == null || !identity.equals(record(lease).getHolderIdentity())) {
                return;
            }
            try {
                replace(lease, released(record(lease)));
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
    }

    /** Whether the last holder released the Lease, as opposed to someone else clearing the holder. */
    static boolean isReleased(LeaderElectionRecord record) {
        return record.getHolderIdentity().isEmpty() && record.getLeaseDuration().compareTo(RELEASED) <= 0;
    }

    /** Reads the leader record. Other clients may have written the Lease, so any field can be missing. */
    LeaderElectionRecord record(Lease lease) {
        LeaseSpec spec = Objects.requireNonNullElseGet(lease.getSpec(), LeaseSpec::new);
        return new LeaderElectionRecord(
                Objects.requireNonNullElse(spec.getHolderIdentity(), ""),
                spec.getLeaseDurationSeconds() == null
                        ? defaultDuration
                        : Duration.ofSeconds(spec.getLeaseDurationSeconds()),
                Objects.requireNonNullElse(spec.getAcquireTime(), UNKNOWN),
                Objects.requireNonNullElse(spec.getRenewTime(), UNKNOWN),
                Objects.requireNonNullElse(spec.getLeaseTransitions(), 0));
    }

    private static LeaseBuilder withRecord(LeaderElectionRecord record, LeaseBuilder lease) {
        return lease.editOrNewSpec()
                .withHolderIdentity(record.getHolderIdentity())
                .withLeaseDurationSeconds(
                        Math.toIntExact(record.getLeaseDuration().toSeconds()))
                .withAcquireTime(record.getAcquireTime())
                .withRenewTime(record.getRenewTime())
                .withLeaseTransitions(record.getLeaderTransitions())
                .endSpec();
    }

    /** Follows the client-go convention for a released Lease: no holder and a duration of one second. */
    private static LeaderElectionRecord released(LeaderElectionRecord record) {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        return new LeaderElectionRecord(null, RELEASED, now, now, record.getLeaderTransitions());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }

    /** Wraps unexpected exceptions, because the elector stops silently on anything but a client exception. */
    private <T extends @Nullable Object> T call(Supplier<T> request) {
        try {
            T answer = request.get();
            errors = List.of();
            return answer;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                errors = List.of();
            } else if (e.getCode() > 0) {
                failed("the API server answered HTTP " + e.getCode());
            } else {
                failed(NO_RESPONSE);
            }
            throw e;
        } catch (RuntimeException e) {
            failed(NO_RESPONSE);
            throw new KubernetesClientException(NO_RESPONSE, e);
        }
    }

    /** Logs a recurring error once, until it clears or a different error occurs. */
    private void failed(String cause) {
        List<String> now = List.of("the Lease " + this + " cannot be read or written: " + cause);
        if (!now.equals(errors)) {
            errors = now;
            LOG.warn(now.getFirst());
        }
    }
}
