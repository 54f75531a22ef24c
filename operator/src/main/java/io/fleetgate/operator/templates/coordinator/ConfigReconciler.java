package io.fleetgate.operator.templates.coordinator;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.live.ClusterReading;
import io.fleetgate.cluster.live.LiveInformers;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.operator.runtime.queue.Retries;
import io.fleetgate.operator.templates.applier.Applier;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.status.ApplyResult;
import io.fleetgate.templates.output.Publication;
import io.fleetgate.templates.redaction.Redaction;
import io.fleetgate.templates.redaction.SecretReads;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles one config: renders, validates and applies it. Thread-safe for different configs. */
final class ConfigReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReconciler.class);
    private static final int QUIET_INTERVALS = 5;

    private final Coordinator.Parts parts;
    private final Coordinator.Settings settings;
    private final ConfigWatcher watcher;
    private final LiveInformers informers;
    private final Counter drift;
    private final Retries<ObjectKey> retries = new Retries<>();
    private final Map<ObjectKey, Kept> appliers = new ConcurrentHashMap<>();

    /** The applier of one config UID. A recreated config gets a new one. */
    private record Kept(String uid, Applier applier) {}

    /** The result of a pass, and the Secret values to redact from it. */
    private record Finding(ApplyResult result, SecretReads secrets) {}

    ConfigReconciler(
            Coordinator.Parts parts,
            Coordinator.Settings settings,
            ConfigWatcher watcher,
            LiveInformers informers,
            Counter drift) {
        this.drift = drift;
        this.parts = parts;
        this.settings = settings;
        this.watcher = watcher;
        this.informers = informers;
    }

    /** The number of configs whose last reconcile failed. */
    int failing() {
        return retries.failing();
    }

    /** Returns the delay until the next reconcile; empty to wait for an event. */
    Optional<Duration> reconcile(ObjectKey key) {
        try {
            Optional<FleetObject<?>> config = parts.configs()
                    .find(key)
                    .filter(found -> !found.isTerminating()
                            || found.metadata().finalizers().contains(HapticKinds.CONFIG_FINALIZER));
            if (config.isEmpty()) {
                appliers.remove(key);
                informers.forget(key);
                retries.succeeded(key);
            }
            return config.flatMap(found -> watcher.renderings(found).map(renderings -> reconcile(found, renderings)));
        } catch (UndecidableException e) {
            LOG.atDebug()
                    .addKeyValue("config", key)
                    .addKeyValue("reason", e.reason())
                    .log("could not decide; requeued");
        } catch (RuntimeException | StackOverflowError bug) {
            LOG.atError().addKeyValue("config", key).setCause(bug).log("reconcile failed; requeued with backoff");
        }
        return Optional.of(retries.failed(key));
    }

    private Duration reconcile(FleetObject<?> config, Renderings renderings) {
        Owner owner = new Owner(config, settings.policy());
        Applier applier = applier(owner);
        if (applier.pause().isPositive()) {
            return applier.pause();
        }
        ClusterReading cluster = informers.read(owner, Deadline.UNLIMITED);
        ConfigWriter writer = new ConfigWriter(owner.key(), Intent.of(config), parts, cluster);
        Finding finding = find(owner, renderings, cluster, writer);
        reportRepairs(config, applier.drainRepairs(), finding.secrets());
        if (finding.result() instanceof ApplyResult.Done) {
            cluster.finish();
            Optional<Duration> due = applier.pruneDue();
            if (due.isPresent()) {
                return due.get(); // the pass that prunes writes the status
            }
        }
        List<MissingPermission> missing = Stream.concat(
                        watcher.missingPermissions(renderings).stream(), cluster.missingPermissions().stream())
                .toList();
        if (!applier.pause().isPositive()
                && writer.report(finding.result(), missing, finding.secrets())
                && !finding.result().isRetried()) {
            retries.succeeded(owner.key());
            return renderings.driftInterval();
        }
        return Collections.min(List.of(retries.failed(owner.key()), renderings.driftInterval()));
    }

    private void reportRepairs(FleetObject<?> config, List<String> repairs, SecretReads secrets) {
        if (!repairs.isEmpty()) {
            Redaction redaction = secrets.redaction(collector -> repairs.forEach(collector::text));
            repairs.forEach(repair -> parts.repairs().accept(config, redaction.text(repair)));
        }
    }

    private Finding find(Owner owner, Renderings renderings, ClusterReading cluster, ConfigWriter writer) {
        SecretReads secrets = new SecretReads();
        try {
            if (owner.isTerminating()) {
                return new Finding(applier(owner).pruneAll(owner, cluster, writer), secrets);
            }
            Renderings.Rendered rendered = renderings.render(owner, watcher.stores(renderings));
            secrets = rendered.secrets();
            return new Finding(publish(owner, rendered.publication(), cluster, writer), secrets);
        } catch (UndecidableException e) {
            if (e.isForFirstList()) {
                throw e; // expected after every start, so it is not reported
            }
            return new Finding(new ApplyResult.Undecided(String.valueOf(e.getMessage())), secrets);
        }
    }

    private ApplyResult publish(Owner owner, Publication publication, ClusterReading cluster, ConfigWriter writer) {
        return switch (publication) {
            case Publication.Invalid(List<String> errors) -> new ApplyResult.Invalid(errors);
            case Publication.Ready ready
            when ready.desired().isEmpty() && !owner.hasFinalizer() -> ApplyResult.Done.NOTHING;
            case Publication.Ready ready -> applier(owner).apply(owner, ready.desired(), cluster, writer);
        };
    }

    private Applier applier(Owner owner) {
        return appliers.compute(
                        owner.key(),
                        (_, kept) -> kept != null && kept.uid().equals(owner.uid())
                                ? kept
                                : new Kept(
                                        owner.uid(),
                                        new Applier(
                                                parts.gateway(),
                                                settings.interval().multipliedBy(QUIET_INTERVALS),
                                                drift)))
                .applier();
    }
}
