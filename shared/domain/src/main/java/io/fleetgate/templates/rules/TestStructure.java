package io.fleetgate.templates.rules;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.api.haptic.ValidationTest;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.FieldProblems;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.templates.validationtests.ValidationTests;
import io.fleetgate.templates.watched.watch.PodWatch;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Validates the tests of a config: fixtures must refer to existing stores, and every test needs an assertion. */
final class TestStructure {

    private final Set<String> stores;
    private final Consumer<Problem> problems;

    private TestStructure(Set<String> stores, Consumer<Problem> problems) {
        this.stores = stores;
        this.problems = problems;
    }

    static void check(HAProxyTemplateConfigSpec spec, Consumer<Problem> problems) {
        Set<String> stores = new HashSet<>(spec.watchedResources().keySet());
        stores.add(PodWatch.STORE);
        TestStructure tests = new TestStructure(stores, problems);
        spec.validationTests()
                .forEach((name, test) -> tests.test(name, test, FieldName.below("spec.validationTests", name)));
    }

    private void test(String name, ValidationTest test, String path) {
        test.fixtures().forEach((store, objects) -> {
            String fixtures = FieldName.below(path + ".fixtures", store);
            if (!stores.contains(store)) {
                problems.accept(Problem.error(
                        fixtures,
                        Reason.NOT_FOUND,
                        "there is no store " + PrintableText.quoted(store),
                        "name an entry of watchedResources"));
            }
            for (int i = 0; i < objects.size(); i++) {
                TemplateStructure.requireObject(objects.get(i), fixtures + "[" + i + "]", problems);
            }
        });
        for (int i = 0; i < test.httpResources().size(); i++) {
            FieldProblems.requireSet(
                    test.httpResources().get(i).url(), path + ".httpResources[" + i + "].url", problems);
        }
        TemplateStructure.requireObject(test.extraContext(), path + ".extraContext", problems);
        if (test.assertions().isEmpty() && !name.equals(ValidationTests.GLOBAL)) {
            problems.accept(
                    Problem.error(path + ".assertions", Reason.REQUIRED, "is empty", "write at least one assertion"));
        }
        for (int i = 0; i < test.assertions().size(); i++) {
            AssertionStructure.check(test.assertions().get(i), path + ".assertions[" + i + "]", problems);
        }
    }
}
