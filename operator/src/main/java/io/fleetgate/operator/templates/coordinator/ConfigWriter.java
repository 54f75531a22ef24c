package io.fleetgate.operator.templates.coordinator;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.templates.applier.StoredConfig;
import io.fleetgate.templates.apply.ApplyMetadata;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.status.ApplyResult;
import io.fleetgate.templates.apply.status.ConfigStatus;
import io.fleetgate.templates.redaction.SecretReads;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the finalizer and status of the config during one pass. */
record ConfigWriter(ObjectKey key, Intent intent, Coordinator.Parts parts, ClusterView cluster)
        implements StoredConfig {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigWriter.class);

    @Override
    public boolean isCurrent() {
        return current().isPresent();
    }

    @Override
    public boolean isManagerOfAnyConfig(String manager) {
        return manager.startsWith(ApplyMetadata.MANAGER_PREFIX)
                && parts.configs().mayExist(manager.substring(ApplyMetadata.MANAGER_PREFIX.length()));
    }

    @Override
    public void addFinalizer() {
        setFinalizers(all -> Stream.concat(all.stream(), Stream.of(HapticKinds.CONFIG_FINALIZER))
                .distinct()
                .toList());
    }

    @Override
    public void removeFinalizer() {
        setFinalizers(all -> all.stream()
                .filter(name -> !name.equals(HapticKinds.CONFIG_FINALIZER))
                .toList());
    }

    /** Writes the result to the status, unless the config has changed meanwhile. Returns false if the write failed. */
    boolean report(ApplyResult result, List<MissingPermission> missing, SecretReads secrets) {
        Instant now = Instant.now();
        return current()
                .flatMap(config -> ConfigStatus.after(config, result, missing, secrets, now)
                        .flatMap(status -> write(config, new Step.SetStatus(config, status, Set.of()))))
                .isEmpty();
    }

    private void setFinalizers(UnaryOperator<List<String>> change) {
        FleetObject<?> config = current().orElseThrow(() -> UndecidableException.notAnswered("the config has changed"));
        List<String> finalizers = change.apply(config.metadata().finalizers());
        if (!finalizers.equals(config.metadata().finalizers())) {
            write(config, new Step.SetFinalizers(config, finalizers)).ifPresent(why -> {
                throw UndecidableException.notAnswered("the finalizer of the config cannot be written: " + why);
            });
        }
    }

    private Optional<FleetObject<?>> current() {
        try {
            return parts.configs().find(key).filter(config -> Intent.of(config).equals(intent));
        } catch (UndecidableException e) {
            return Optional.empty();
        }
    }

    /** Returns the error, or empty on success. A terminating config needs no handoff. */
    private Optional<String> write(FleetObject<?> config, Step.OfStored step) {
        Optional<String> failure = cluster.awaitedHandoff(key.namespace())
                .filter(_ -> !config.isTerminating())
                .or(() -> send(config, step));
        failure.ifPresent(why -> LOG.atInfo()
                .addKeyValue("config", key)
                .addKeyValue("cause", why)
                .log("cannot update the config yet"));
        return failure;
    }

    private Optional<String> send(FleetObject<?> config, Step.OfStored step) {
        try {
            Outcome first = parts.gateway().perform(step);
            Outcome outcome = first instanceof Outcome.Contended contended ? contended.then() : first;
            parts.configs().observe(config, outcome);
            parts.observer().accept(step, first);
            return outcome instanceof Outcome.Written || outcome instanceof Outcome.Deleted
                    ? Optional.empty()
                    : Optional.of(outcome.errorMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("this replica is no longer the leader");
        }
    }
}
