package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.ProfileSelection;
import io.fleetgate.rollout.binding.SelectedTargets;
import io.fleetgate.rollout.selection.FilterParser;
import io.fleetgate.rollout.selection.TargetFilter;
import java.util.function.Consumer;

/** Rules for Profiles: a valid selector, valid version ranges and stages, and a release to roll out. */
final class ProfileRules {
    private static final CelRule RELEASE = CelRule.of(
            CelRule.text("spec.releaseRef.name") + " != ''",
            "is empty, so the Profile creates no bindings; name the Release to roll out",
            "spec.releaseRef.name");
    private static final CelRule SELECTION = CelRule.of(
            "$.?spec.targetSelector.matchLabels.orValue({}).size() + $.?spec.targetSelector.matchExpressions.orValue([]).size() > 0"
                    + " || $.?spec.targetVersions.orValue([]).size() > 0 || $.?spec.rollout.hasValue()",
            "selects every Target that the Profile can access",
            "spec.targetSelector");

    private ProfileRules() {}

    static KindRules<ProfileSpec> of() {
        return KindRules.of(SolarKinds.PROFILE)
                .always(
                        Rule.VALID_SELECTOR,
                        (profile, problems) -> FieldRules.validSelector(
                                profile.spec().targetSelector(), "spec.targetSelector", problems),
                        SelectorCelRules.at("spec.targetSelector"))
                .always(
                        Rule.VALID_ROLLOUT,
                        (profile, problems) ->
                                FilterParser.rolloutProblems(profile.spec()).forEach(problems))
                .warnIf(Rule.NO_EFFECT, ProfileRules::release, RELEASE)
                .with(ReferenceWarnings.of("spec.releaseRef", SolarKinds.RELEASE, ProfileSelection::release))
                .warnIf(Rule.SELECTS_EVERYTHING, ProfileRules::selection, SELECTION)
                .build();
    }

    private static void release(Snapshot overlay, FleetObject<ProfileSpec> profile, Consumer<Problem> warnings) {
        if (profile.spec().releaseRef().name().isEmpty()) {
            warnings.accept(Problem.warning(
                    "spec.releaseRef.name",
                    Reason.NO_EFFECT,
                    "is empty, so the Profile creates no bindings",
                    "name the Release to roll out"));
        }
    }

    private static void selection(Snapshot overlay, FleetObject<ProfileSpec> profile, Consumer<Problem> warnings) {
        if (FilterParser.parse(profile.spec()) instanceof TargetFilter filter && filter.bindsEverything()) {
            warnings.accept(Problem.warning(
                    "spec.targetSelector",
                    Reason.SELECTS_EVERYTHING,
                    "selects every Target that the Profile can access, currently "
                            + SelectedTargets.of(overlay, profile, filter).count(_ -> true)));
        }
    }
}
