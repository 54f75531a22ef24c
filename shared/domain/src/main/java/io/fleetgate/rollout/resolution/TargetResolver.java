package io.fleetgate.rollout.resolution;

import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.ConflictResolver;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.conflict.Winners;
import io.fleetgate.rollout.grant.Grants;
import io.fleetgate.rollout.resolution.ReleaseCandidates.Eligibility;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the candidates of one target from its effective bindings and resolves them. */
final class TargetResolver {
    private final Snapshot snapshot;
    private final ObjectKey target;
    private final ReleaseCandidates releases;
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Rejection> rejections = new ArrayList<>();

    private TargetResolver(Snapshot snapshot, ObjectKey target, ReleaseCandidates releases) {
        this.snapshot = snapshot;
        this.target = target;
        this.releases = releases;
    }

    static TargetResolution resolve(
            Snapshot snapshot,
            ObjectKey target,
            List<EffectiveBinding> bindings,
            Fallback fallback,
            ReleaseCandidates releases) {
        TargetResolver resolver = new TargetResolver(snapshot, target, releases);
        bindings.forEach(resolver::consider);
        return resolver.outcome(fallback);
    }

    private TargetResolution outcome(Fallback fallback) {
        Winners winners = ConflictResolver.resolve(candidates, fallback);
        winners.losses().forEach(loss -> rejections.add(LossMessages.rejection(loss)));
        rejections.sort(Comparator.comparing(Rejection::binding));
        return new TargetResolution(target, winners.accepted(), List.copyOf(rejections));
    }

    /** Checks the grant first, so that a tenant learns nothing about an object that it may not refer to. */
    private void consider(EffectiveBinding binding) {
        String from = binding.key().namespace();
        Optional<String> denial =
                Grants.denial(snapshot, SolarKinds.RELEASE_BINDING, from, SolarKinds.TARGET, target.namespace());
        if (denial.isPresent()) {
            reject(binding, RejectionReason.TARGET_NOT_GRANTED, denial.get());
            return;
        }
        switch (releases.of(binding.release())) {
            case Eligibility.Eligible eligible -> candidates.add(candidate(binding, eligible));
            case Eligibility.Excluded(var reason, var rule) -> reject(binding, reason, rule);
        }
    }

    private static Candidate candidate(EffectiveBinding binding, Eligibility.Eligible eligible) {
        FleetObject<ReleaseSpec> release = eligible.release();
        return new Candidate(
                binding.key(),
                release.key(),
                eligible.uniqueName(),
                release.spec().priority(),
                release.labels(),
                eligible.antiAffinity(),
                eligible.content());
    }

    private void reject(EffectiveBinding binding, RejectionReason reason, String rule) {
        rejections.add(
                new Rejection(binding.key(), binding.release(), Optional.empty(), reason, Optional.empty(), rule));
    }
}
