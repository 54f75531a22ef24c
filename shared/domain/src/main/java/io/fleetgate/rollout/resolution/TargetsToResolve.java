package io.fleetgate.rollout.resolution;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.ReferenceGrantSpec;
import io.fleetgate.api.solar.ReleaseBindingSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.NameClaims;
import io.fleetgate.rollout.binding.OwnedTarget;
import io.fleetgate.rollout.binding.ProfileSelection;
import io.fleetgate.rollout.binding.Referring;
import io.fleetgate.rollout.binding.RolloutIndexes;
import io.fleetgate.rollout.reference.Ownership;
import io.fleetgate.rollout.reference.References;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the targets that a change set can affect, before or after it is applied. All other targets resolve as before,
 * so the cost of a preview depends on the change and not on the size of the fleet.
 */
public final class TargetsToResolve {
    private final Snapshot snapshot;
    private final Deadline deadline;
    private final SortedSet<ObjectKey> targets = new TreeSet<>();
    private final Set<Crossing> crossings = new HashSet<>();

    /** A pair of namespaces. Many grants may name the same pair, which is processed once. */
    private record Crossing(String from, String to) {}

    private TargetsToResolve(Snapshot snapshot, Deadline deadline) {
        this.snapshot = snapshot;
        this.deadline = deadline;
    }

    /**
     * The targets to resolve again, sorted by key.
     *
     * @param after {@code before} with the changes applied
     * @throws io.fleetgate.core.store.UndecidableException if the deadline passes
     */
    public static SortedSet<ObjectKey> of(Snapshot before, ChangeSet changes, Snapshot after, Deadline deadline) {
        TargetsToResolve was = new TargetsToResolve(before, deadline);
        TargetsToResolve is = new TargetsToResolve(after, deadline);
        for (Change change : changes.changes()) {
            deadline.check();
            switch (change) {
                case Change.Create(FleetObject<?> created) -> is.add(created);
                case Change.Update(FleetObject<?> old, FleetObject<?> updated) -> {
                    was.add(old);
                    is.add(updated);
                }
                case Change.Delete(FleetObject<?> deleted) -> was.add(deleted);
            }
        }
        was.targets.addAll(is.targets);
        return was.targets;
    }

    /** The targets that depend on one object, sorted by key. */
    public static SortedSet<ObjectKey> of(Snapshot snapshot, FleetObject<?> object) {
        TargetsToResolve is = new TargetsToResolve(snapshot, Deadline.UNLIMITED);
        is.add(object);
        return is.targets;
    }

    private void add(FleetObject<?> object) {
        Kind<?> kind = object.kind();
        if (kind.equals(SolarKinds.TARGET)) {
            addTarget(object.key());
        } else if (kind.equals(SolarKinds.RELEASE_BINDING)) {
            addBinding(SolarKinds.RELEASE_BINDING.cast(object));
            addDuplicates(SolarKinds.RELEASE_BINDING.cast(object));
        } else if (kind.equals(SolarKinds.PROFILE)) {
            addProfile(SolarKinds.PROFILE.cast(object));
        } else if (kind.equals(SolarKinds.RELEASE)) {
            addRelease(object.key());
        } else if (kind.equals(SolarKinds.COMPONENT_VERSION)) {
            addComponentVersion(object.key());
        } else if (kind.equals(SolarKinds.REFERENCE_GRANT)) {
            addGrant(SolarKinds.REFERENCE_GRANT.cast(object));
        }
    }

    private void addTarget(ObjectKey target) {
        targets.add(target);
        Referring.bindings(snapshot, target).forEach(this::addBinding);
    }

    private void addBinding(FleetObject<ReleaseBindingSpec> binding) {
        deadline.check();
        targets.add(References.target(binding));
        targets.addAll(NameClaims.on(snapshot, binding, deadline));
    }

    /** Only one of several equivalent bindings stays, which frees the names of the rest for other targets. */
    private void addDuplicates(FleetObject<ReleaseBindingSpec> binding) {
        Ownership.profileOf(binding).stream()
                .map(profile -> new OwnedTarget(profile, References.target(binding)))
                .flatMap(owned -> snapshot.lookup(RolloutIndexes.BINDINGS_BY_OWNED_TARGET, owned).stream())
                .forEach(this::addBinding);
    }

    private void addProfile(FleetObject<ProfileSpec> profile) {
        targets.addAll(ProfileSelection.targets(snapshot, profile));
        snapshot.lookup(RolloutIndexes.BINDINGS_BY_PROFILE, profile.key()).forEach(this::addBinding);
    }

    private void addRelease(ObjectKey release) {
        snapshot.lookup(RolloutIndexes.BINDINGS_BY_RELEASE, release)
                .forEach(binding -> targets.add(References.target(binding)));
        ProfileSelection.rollingOut(snapshot, release)
                .forEach(profile -> targets.addAll(ProfileSelection.targets(snapshot, profile)));
    }

    private void addComponentVersion(ObjectKey version) {
        Referring.releases(snapshot.requiring(Part.METADATA), version).forEach(release -> addRelease(release.key()));
    }

    private void addGrant(FleetObject<ReferenceGrantSpec> grant) {
        grant.spec().from().stream()
                .map(ReferenceGrantSpec.From::namespace)
                .distinct()
                .map(namespace -> new Crossing(namespace, grant.namespace()))
                .filter(crossings::add)
                .forEach(this::addCrossing);
    }

    /** Adds the targets that depend on references from one namespace to the other. */
    private void addCrossing(Crossing crossing) {
        for (FleetObject<ReleaseBindingSpec> binding :
                snapshot.requiring(References.OF_BINDING).inNamespace(SolarKinds.RELEASE_BINDING, crossing.from())) {
            if (References.target(binding).namespace().equals(crossing.to())) {
                addBinding(binding);
            }
        }
        for (FleetObject<ProfileSpec> profile : ProfileSelection.inNamespace(snapshot, crossing.from())) {
            targets.addAll(ProfileSelection.targetsIn(snapshot, profile, crossing.to()));
        }
        for (FleetObject<ReleaseSpec> release :
                snapshot.requiring(References.TO_COMPONENT_VERSION).inNamespace(SolarKinds.RELEASE, crossing.from())) {
            if (References.componentVersion(release).namespace().equals(crossing.to())) {
                addRelease(release.key());
            }
        }
    }
}
