package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.ReferenceGrantSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.store.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Warnings for ReferenceGrants. Entries match exactly, so an entry with an unknown group or kind grants nothing. */
final class GrantRules {
    private static final Set<GroupKind> KINDS =
            SolarKinds.ALL.stream().map(Kind::groupKind).collect(Collectors.toUnmodifiableSet());

    private GrantRules() {}

    static KindRules<ReferenceGrantSpec> of() {
        return KindRules.of(SolarKinds.REFERENCE_GRANT)
                .warnIf(
                        Rule.NO_EFFECT,
                        GrantRules::effect,
                        notEmpty("spec.from"),
                        notEmpty("spec.to"),
                        known("spec.from"),
                        known("spec.to"))
                .build();
    }

    private static void effect(Snapshot overlay, FleetObject<ReferenceGrantSpec> grant, Consumer<Problem> warnings) {
        ReferenceGrantSpec spec = grant.spec();
        if (spec.from().isEmpty() || spec.to().isEmpty()) {
            String list = spec.from().isEmpty() ? "spec.from" : "spec.to";
            warnings.accept(Problem.warning(list, Reason.NO_EFFECT, "is empty, so nothing is granted"));
        }
        for (int i = 0; i < spec.from().size(); i++) {
            ReferenceGrantSpec.From from = spec.from().get(i);
            warnIfUnknown("spec.from[" + i + "]", new GroupKind(from.group(), from.kind()), warnings);
        }
        for (int i = 0; i < spec.to().size(); i++) {
            ReferenceGrantSpec.To to = spec.to().get(i);
            warnIfUnknown("spec.to[" + i + "]", new GroupKind(to.group(), to.kind()), warnings);
        }
    }

    private static void warnIfUnknown(String path, GroupKind kind, Consumer<Problem> warnings) {
        if (!KINDS.contains(kind)) {
            warnings.accept(Problem.warning(
                    path,
                    Reason.NO_EFFECT,
                    "group and kind match no kind that a ReferenceGrant applies to",
                    "write them exactly, without wildcards, such as " + SolarKinds.GROUP + " and Target"));
        }
    }

    private static CelRule notEmpty(String list) {
        return CelRule.of("$.?" + list + ".orValue([]).size() > 0", "is empty, so nothing is granted", list);
    }

    private static CelRule known(String list) {
        List<String> kinds =
                SolarKinds.ALL.stream().map(kind -> "'" + kind.name() + "'").toList();
        return new CelRule(
                "$.?%s.orValue([]).all(i, entry, entry.?group.orValue('') == '%s' && entry.?kind.orValue('') in %s || $old.?%s[?i] == optional.of(entry))"
                        .formatted(list, SolarKinds.GROUP, kinds, list),
                list
                        + ": group and kind match no kind that a ReferenceGrant applies to; write them exactly, without wildcards");
    }
}
