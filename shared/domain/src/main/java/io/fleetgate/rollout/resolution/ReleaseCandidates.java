package io.fleetgate.rollout.resolution;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.Selectors;
import io.fleetgate.rollout.content.ReleaseContent;
import io.fleetgate.rollout.grant.Grants;
import io.fleetgate.rollout.reference.References;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches whether each release is eligible, and with which attributes, for all targets that it is bound to. Terminating
 * Releases and ComponentVersions count, because a binding protects both until it is deleted.
 */
public final class ReleaseCandidates {
    /** The fields that decide where a release runs. Its values are not among them. */
    private static final Part COMPETING = Part.METADATA
            .and(References.TO_COMPONENT_VERSION)
            .and(Part.of("spec.uniqueName", "spec.priority", "spec.antiAffinity"));

    private final Snapshot snapshot;
    private final Selectors selectors;
    private final Map<ObjectKey, Eligibility> known;
    private final Map<ObjectKey, Eligibility> cache = new HashMap<>();

    /** The eligibility of a release, independent of other releases. */
    sealed interface Eligibility {
        record Eligible(
                FleetObject<ReleaseSpec> release,
                String uniqueName,
                @Nullable ParsedSelector antiAffinity,
                ReleaseContent content)
                implements Eligibility {}

        /** The release cannot compete. {@code rule} states why. */
        record Excluded(RejectionReason reason, String rule) implements Eligibility {}
    }

    /** Reuses equal results from {@code base}, so that comparing the candidates of both snapshots is cheap. */
    ReleaseCandidates(Snapshot snapshot, Selectors selectors, @Nullable ReleaseCandidates base) {
        this.known = base == null ? Map.of() : base.cache;
        this.snapshot = snapshot;
        this.selectors = selectors;
    }

    /** The eligibility of a release, which need not exist. */
    Eligibility of(ObjectKey release) {
        return cache.computeIfAbsent(release, key -> {
            Eligibility found = find(key);
            Eligibility old = known.getOrDefault(key, found);
            return old.equals(found) ? old : found;
        });
    }

    private Eligibility find(ObjectKey key) {
        return snapshot.requiring(COMPETING)
                .find(SolarKinds.RELEASE, key)
                .map(this::of)
                .orElseGet(() -> new Eligibility.Excluded(
                        RejectionReason.RELEASE_NOT_FOUND, "Release " + key + " does not exist"));
    }

    private Eligibility of(FleetObject<ReleaseSpec> release) {
        ObjectKey key = References.componentVersion(release);
        Optional<String> denial = Grants.denial(
                snapshot, SolarKinds.RELEASE, release.namespace(), SolarKinds.COMPONENT_VERSION, key.namespace());
        if (denial.isPresent()) {
            return new Eligibility.Excluded(RejectionReason.COMPONENT_VERSION_NOT_GRANTED, denial.get());
        }
        Optional<FleetObject<ComponentVersionSpec>> version = snapshot.find(SolarKinds.COMPONENT_VERSION, key);
        if (version.isEmpty()) {
            return new Eligibility.Excluded(
                    RejectionReason.COMPONENT_VERSION_NOT_FOUND,
                    "ComponentVersion " + key + " of Release " + release.key() + " does not exist");
        }
        return uniqueNameOf(release, version.get())
                .<Eligibility>map(name -> new Eligibility.Eligible(
                        release, name, selectors.of(release.spec()), ReleaseContent.of(release.spec(), version.get())))
                .orElseGet(() -> new Eligibility.Excluded(
                        RejectionReason.NO_UNIQUE_NAME,
                        "neither Release " + release.key() + " nor the component of ComponentVersion " + key
                                + " gives a unique name"));
    }

    /** The release's unique name, else its component's name; empty if neither is set. */
    public static Optional<String> uniqueNameOf(
            FleetObject<ReleaseSpec> release, FleetObject<ComponentVersionSpec> version) {
        return Stream.of(
                        release.spec().uniqueName(),
                        version.spec().componentRef().name())
                .filter(name -> !name.isEmpty())
                .findFirst();
    }
}
