package io.fleetgate.templates.validationtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.haptic.ValidationTest;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.watched.ResourceView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The validation tests of one config. They may run concurrently. Results depend only on the config, so one run per
 * revision is enough.
 */
public final class ValidationTests {
    /** Not run itself. All other tests inherit its fixtures and HTTP resources. */
    public static final String GLOBAL = "_global";

    private final TemplateConfig config;
    private final Map<String, ValidationTest> tests;
    private final FixtureStores stores;
    private final ConfigCheck check;
    private final BooleanSupplier outOfTime;
    private final HaproxyValidator proxy;

    /**
     * Prepares the tests to run under one deadline.
     *
     * @param check the validation that each rendering must pass
     * @param outOfTime whether the deadline has passed
     */
    public ValidationTests(
            TemplateConfig config, ConfigCheck check, BooleanSupplier outOfTime, HaproxyValidator proxy) {
        this.config = config;
        this.tests = config.spec().validationTests();
        this.stores = new FixtureStores(config.watches());
        this.check = check;
        this.outOfTime = outOfTime;
        this.proxy = proxy;
    }

    /** The test names, sorted. */
    public List<String> names() {
        return tests.keySet().stream()
                .filter(name -> !name.equals(GLOBAL))
                .sorted()
                .toList();
    }

    /** Runs all tests sequentially. */
    public TestReport run() {
        return new TestReport(names().stream().map(this::run).toList());
    }

    /** Runs all tests with the runner. It returns the results in any order, and omits tests that did not run in time. */
    public TestReport run(Function<List<Supplier<TestResult>>, List<TestResult>> runner) {
        return TestReport.of(
                names(),
                runner.apply(names().stream()
                        .map(name -> (Supplier<TestResult>) () -> run(name))
                        .toList()));
    }

    /**
     * Runs one test.
     *
     * @throws IllegalArgumentException if there is no such test
     */
    public TestResult run(String name) {
        ValidationTest test = test(name);
        try {
            if (test.assertions().isEmpty()) {
                return TestResult.failed(name, test.description(), "has no assertions");
            }
            return new TestRun(config, input(name), check, outOfTime::getAsBoolean, proxy).run(name, test);
        } catch (FixtureException e) {
            return TestResult.failed(name, test.description(), String.valueOf(e.getMessage()));
        } catch (UndecidableException e) {
            return TestResult.notExecuted(name, test.description(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * The render input of a test.
     *
     * @throws IllegalArgumentException if there is no such test
     * @throws FixtureException if an object is invalid for its store
     */
    public RenderInput input(String name) {
        ValidationTest test = test(name);
        List<ValidationTest> merged = new ArrayList<>();
        Optional.ofNullable(tests.get(GLOBAL)).ifPresent(merged::add);
        merged.add(test);
        Map<String, ResourceView> views = stores.views(merged);
        Map<String, String> fetched = new LinkedHashMap<>();
        merged.forEach(part -> part.httpResources().forEach(http -> fetched.put(http.url(), http.content())));
        JsonNode extraContext = test.extraContext();
        return new RenderInput(
                views, fetched, Optional.of(test.currentConfig()).filter(text -> !text.isEmpty()), extraContext);
    }

    private ValidationTest test(String name) {
        @Nullable ValidationTest test = tests.get(name);
        if (test == null || name.equals(GLOBAL)) {
            throw new IllegalArgumentException("no test " + name);
        }
        return test;
    }
}
