package io.fleetgate.rollout.rules;

import io.fleetgate.api.solar.LabelSelector;
import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.ObjectRule;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.SelectorParser;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rules about one field that several kinds share. */
final class FieldRules {
    private FieldRules() {}

    static void validSelector(@Nullable LabelSelector selector, String path, Consumer<Problem> problems) {
        if (selector != null && SelectorParser.parse(selector, path) instanceof ParsedSelector.Invalid(var found)) {
            found.forEach(problems);
        }
    }

    /** A reference may set both the flat and the nested namespace, but they must agree. */
    static <S> UnaryOperator<KindRules.Builder<S>> sameNamespace(
            String referencePath, Function<S, ObjectReference> reference, String flatPath, Function<S, String> flat) {
        String nestedPath = referencePath + ".namespace";
        ObjectRule<S> check = (object, problems) -> {
            String nested = reference.apply(object.spec()).namespace();
            String other = flat.apply(object.spec());
            if (!nested.isEmpty() && !other.isEmpty() && !nested.equals(other)) {
                problems.accept(Problem.error(
                        nestedPath,
                        Reason.CONTRADICTION,
                        "is " + nested + ", but " + flatPath + " is " + other,
                        "keep one of the two"));
            }
        };
        CelRule inCel = CelRule.of(
                "%1$s == '' || %2$s in ['', string(%1$s)]".formatted(CelRule.text(nestedPath), CelRule.text(flatPath)),
                "differs from " + flatPath + "; keep one of the two",
                nestedPath,
                flatPath);
        return rules -> rules.always(Rule.CONTRADICTORY_REFERENCES, check, inCel);
    }

    static CelRule[] requiredCelRules(String... paths) {
        return Stream.of(paths)
                .map(path -> CelRule.of(CelRule.text(path) + " != ''", "must be set; give it a value", path))
                .toArray(CelRule[]::new);
    }
}
