package io.fleetgate.templating.judgement;

import io.fleetgate.apply.MetadataRule;
import io.fleetgate.problem.Problem;
import io.fleetgate.scope.ConfigScope;
import io.fleetgate.scope.KindScopes;
import io.fleetgate.templating.manifest.Manifest;
import java.util.Optional;

/** A config renders nothing that it must not write, and nothing that nobody can. */
public record ScopeRule(ConfigScope scope, KindScopes kinds) implements ManifestRule {

    @Override
    public Optional<Problem> problem(Manifest manifest) {
        return scope.refusal(
                        manifest.apiVersion(),
                        manifest.groupKind(),
                        manifest.key().namespace(),
                        kinds)
                .or(() -> MetadataRule.problem(manifest.json()));
    }
}
