package io.fleetgate.rollout.desired.affected;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.ReferenceGrantSpec;
import io.fleetgate.api.solar.RegistryBindingSpec;
import io.fleetgate.api.solar.ReleaseBindingSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.RenderBindingSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.ProfileSelection;
import io.fleetgate.rollout.binding.Referring;
import io.fleetgate.rollout.binding.RolloutIndexes;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.task.TaskName;
import io.fleetgate.rollout.reference.Ownership;
import io.fleetgate.rollout.reference.References;
import java.util.HashSet;
import java.util.Set;

/**
 * Adds to {@link AffectedObjects} the objects of one snapshot whose finalizers, conditions, counts or charts depend on a
 * changed object.
 */
final class AffectedObjectsCollector {
    private final Snapshot snapshot;
    private final AffectedObjects affected;
    private final Deadline deadline;
    private final Set<Crossing> crossings = new HashSet<>();

    /** A pair of namespaces. Many grants may name the same pair, which is processed once. */
    private record Crossing(String from, String to) {}

    AffectedObjectsCollector(Snapshot snapshot, AffectedObjects affected, Deadline deadline) {
        this.snapshot = snapshot;
        this.affected = affected;
        this.deadline = deadline;
    }

    /** Adds a changed object and whatever depends on it. */
    void ofChanged(FleetObject<?> object) {
        Kind<?> kind = object.kind();
        affected.objects().add(ObjectId.of(object));
        if (kind.equals(SolarKinds.TARGET)) {
            ofTarget(SolarKinds.TARGET.cast(object));
        } else if (kind.equals(SolarKinds.RELEASE_BINDING)) {
            ofBinding(SolarKinds.RELEASE_BINDING.cast(object));
        } else if (kind.equals(SolarKinds.PROFILE)) {
            ofProfile(SolarKinds.PROFILE.cast(object));
        } else if (kind.equals(SolarKinds.RELEASE)) {
            ofRelease(SolarKinds.RELEASE.cast(object));
        } else if (kind.equals(SolarKinds.COMPONENT_VERSION)) {
            ofComponentVersion(SolarKinds.COMPONENT_VERSION.cast(object));
        } else if (kind.equals(SolarKinds.REGISTRY)) {
            ofRegistry(object.key());
        } else if (kind.equals(SolarKinds.REGISTRY_BINDING)) {
            ofRegistryBinding(SolarKinds.REGISTRY_BINDING.cast(object));
        } else if (kind.equals(SolarKinds.RENDER_TASK)) {
            ofRenderTask(SolarKinds.RENDER_TASK.cast(object));
        } else if (kind.equals(SolarKinds.RENDER_BINDING)) {
            ofRenderBinding(SolarKinds.RENDER_BINDING.cast(object));
        } else if (kind.equals(SolarKinds.RENDER_ARTIFACT)) {
            ofRenderArtifact(object.key());
        } else if (kind.equals(SolarKinds.REFERENCE_GRANT)) {
            FleetObject<ReferenceGrantSpec> grant = SolarKinds.REFERENCE_GRANT.cast(object);
            grant.spec().from().stream()
                    .map(ReferenceGrantSpec.From::namespace)
                    .distinct()
                    .forEach(from -> ofCrossing(from, grant.namespace()));
        }
    }

    private void ofTarget(FleetObject<TargetSpec> target) {
        addRegistry(References.registry(target));
        ProfileSelection.profiles(snapshot, target).forEach(match -> add(match.profile()));
        Referring.registryBindings(snapshot, target.key()).forEach(this::add);
        Referring.bindings(snapshot, target.key()).forEach(this::ofBinding);
    }

    private void ofBinding(FleetObject<ReleaseBindingSpec> binding) {
        add(SolarKinds.RELEASE, References.release(binding));
        addComponentVersion(References.release(binding));
        Ownership.profileOf(binding).forEach(profile -> {
            add(SolarKinds.PROFILE, profile);
            snapshot.find(SolarKinds.PROFILE, profile).ifPresent(this::addRelease);
        });
    }

    private void ofProfile(FleetObject<ProfileSpec> profile) {
        addRelease(profile);
        snapshot.lookup(RolloutIndexes.BINDINGS_BY_PROFILE, profile.key()).forEach(this::ofBinding);
    }

    private void ofRelease(FleetObject<ReleaseSpec> release) {
        addComponentVersion(release);
        ProfileSelection.rollingOut(snapshot, release.key()).forEach(this::add);
    }

    private void ofComponentVersion(FleetObject<ComponentVersionSpec> version) {
        add(SolarKinds.COMPONENT, References.component(version));
        Referring.releases(snapshot, version.key()).forEach(this::add);
    }

    private void ofRegistry(ObjectKey registry) {
        Referring.targets(snapshot, registry)
                .forEach(target -> affected.targets().add(target.key()));
        snapshot.lookup(RolloutIndexes.REGISTRY_BINDINGS_BY_REGISTRY, registry).forEach(binding -> {
            add(binding);
            affected.targets().add(References.boundTarget(binding));
        });
        ofArtifactsIn(registry);
    }

    private void ofRegistryBinding(FleetObject<RegistryBindingSpec> binding) {
        affected.targets().add(References.boundTarget(binding));
        addRegistry(References.boundRegistry(binding));
    }

    private void ofRenderTask(FleetObject<RenderTaskSpec> task) {
        affected.targets().addAll(RenderIndexes.owningTarget(task));
        RenderIndexes.artifacts(task).forEach(artifact -> add(SolarKinds.RENDER_ARTIFACT, artifact));
        if (!TaskName.isOfItsOwner(task)) {
            ofTakenName(task.namespace());
        }
    }

    /** A task may occupy a name that another target needs. The name does not identify that target, so all are added. */
    private void ofTakenName(String namespace) {
        for (FleetObject<TargetSpec> target :
                snapshot.requiring(Part.NOTHING).inNamespace(SolarKinds.TARGET, namespace)) {
            deadline.check();
            affected.targets().add(target.key());
        }
    }

    private void ofRenderBinding(FleetObject<RenderBindingSpec> binding) {
        affected.targets().addAll(RenderIndexes.boundFor(binding));
        add(SolarKinds.RENDER_ARTIFACT, RenderIndexes.artifact(binding));
    }

    /** A target cannot bind a terminating artifact, and this target's bindings may be what blocks that deletion. */
    void ofClaims(ObjectKey target) {
        snapshot.lookup(RenderIndexes.BINDINGS_BY_TARGET, target)
                .forEach(binding -> ofDeletion(RenderIndexes.artifact(binding)));
    }

    /** Adds every target that pushes or binds an artifact. */
    private void ofRenderArtifact(ObjectKey artifact) {
        snapshot.lookup(RenderIndexes.TASKS_BY_ARTIFACT, artifact)
                .forEach(task -> affected.targets().addAll(RenderIndexes.owningTarget(task)));
        snapshot.lookup(RenderIndexes.BINDINGS_BY_ARTIFACT, artifact)
                .forEach(binding -> affected.targets().addAll(RenderIndexes.boundFor(binding)));
    }

    /** Adds the objects with references from one namespace to another, which a grant may permit. */
    private void ofCrossing(String from, String to) {
        if (crossings.add(new Crossing(from, to))) {
            addCrossing(from, to);
        }
    }

    private void addCrossing(String from, String to) {
        ProfileSelection.inNamespace(snapshot, from).stream()
                .filter(profile -> ProfileSelection.selectsAnyIn(snapshot, profile, to))
                .forEach(this::add);
        for (FleetObject<ReleaseBindingSpec> binding :
                snapshot.requiring(References.OF_BINDING).inNamespace(SolarKinds.RELEASE_BINDING, from)) {
            if (References.target(binding).namespace().equals(to)) {
                ofBinding(binding);
            }
        }
        for (FleetObject<ReleaseSpec> release :
                snapshot.requiring(References.TO_COMPONENT_VERSION).inNamespace(SolarKinds.RELEASE, from)) {
            if (References.componentVersion(release).namespace().equals(to)) {
                add(release);
                addComponentVersion(release);
            }
        }
        for (FleetObject<TargetSpec> target :
                snapshot.requiring(References.TO_RENDER_REGISTRY).inNamespace(SolarKinds.TARGET, from)) {
            if (References.registry(target).namespace().equals(to)) {
                affected.targets().add(target.key());
                addRegistry(References.registry(target));
            }
        }
        for (FleetObject<RegistryBindingSpec> binding : snapshot.requiring(
                        References.TO_TARGET.and(References.TO_REGISTRY))
                .inNamespace(SolarKinds.REGISTRY_BINDING, from)) {
            if (References.boundTarget(binding).namespace().equals(to)) {
                add(binding);
                affected.targets().add(References.boundTarget(binding));
            }
        }
        for (FleetObject<RenderArtifactSpec> artifact :
                snapshot.requiring(References.TO_REGISTRY).inNamespace(SolarKinds.RENDER_ARTIFACT, from)) {
            if (References.artifactRegistry(artifact).namespace().equals(to)) {
                ofCredentials(artifact);
            }
        }
    }

    /**
     * Whether a terminating Registry stays decides whether its credentials can delete tags, so its artifacts are added
     * too.
     */
    private void addRegistry(ObjectKey registry) {
        add(SolarKinds.REGISTRY, registry);
        if (isTerminating(SolarKinds.REGISTRY, registry)) {
            ofArtifactsIn(registry);
        }
    }

    private void ofArtifactsIn(ObjectKey registry) {
        RenderIndexes.artifactsNaming(snapshot, registry).forEach(this::ofCredentials);
        snapshot.find(SolarKinds.REGISTRY, registry)
                .map(found ->
                        new RenderIndexes.Place(found.namespace(), found.spec().hostname()))
                .ifPresent(place ->
                        snapshot.lookup(RenderIndexes.ARTIFACTS_BY_PLACE, place).forEach(this::ofCredentials));
    }

    private void ofCredentials(FleetObject<RenderArtifactSpec> artifact) {
        add(artifact);
        ofDeletion(artifact.key());
    }

    private void ofDeletion(ObjectKey artifact) {
        if (isTerminating(SolarKinds.RENDER_ARTIFACT, artifact)) {
            ofRenderArtifact(artifact);
        }
    }

    private boolean isTerminating(Kind<?> kind, ObjectKey key) {
        return snapshot.find(kind, key).filter(FleetObject::isTerminating).isPresent();
    }

    /** A Profile that waits for its bindings protects its release, which may differ from theirs. */
    private void addRelease(FleetObject<ProfileSpec> profile) {
        ObjectKey release = ProfileSelection.release(profile);
        add(SolarKinds.RELEASE, release);
        addComponentVersion(release);
    }

    /** A protected release in turn protects its ComponentVersion, which protects its Component. */
    private void addComponentVersion(ObjectKey release) {
        snapshot.find(SolarKinds.RELEASE, release).ifPresent(this::addComponentVersion);
    }

    private void addComponentVersion(FleetObject<ReleaseSpec> release) {
        ObjectKey version = References.componentVersion(release);
        add(SolarKinds.COMPONENT_VERSION, version);
        snapshot.find(SolarKinds.COMPONENT_VERSION, version)
                .ifPresent(found -> add(SolarKinds.COMPONENT, References.component(found)));
    }

    private void add(FleetObject<?> object) {
        deadline.check();
        affected.objects().add(ObjectId.of(object));
    }

    private void add(Kind<?> kind, ObjectKey key) {
        affected.objects().add(new ObjectId(kind, key));
    }
}
