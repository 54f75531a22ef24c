package io.fleetgate.templates.output;

import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validation.ScopeRule;
import io.fleetgate.templates.validationtests.TestReport;
import io.fleetgate.templates.validationtests.ValidationTests;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks without HAProxy, caching or queuing.
 *
 * @param nanoTime the clock for each config's {@code renderTimeout}
 */
public record PlainChecks(LongSupplier nanoTime) implements ConfigChecks {

    /** Checks that ignore {@code renderTimeout}. */
    public PlainChecks() {
        this(ConfigRenderer.NO_CLOCK);
    }

    @Override
    public ConfigCheck of(ObjectKey config, ConfigScope scope, PublishedApis apis, Deadline deadline) {
        ConfigRenderer renderer = new ConfigRenderer(RenderLimits.DEFAULT, deadline::isSpent, nanoTime);
        return new ConfigCheck(renderer, apis, new ScopeRule(scope, apis));
    }

    @Override
    public TestReport test(TemplateConfig config, ConfigScope scope, Deadline deadline) {
        ConfigRenderer renderer = new ConfigRenderer(RenderLimits.DEFAULT, deadline::isSpent);
        ConfigCheck check = new ConfigCheck(renderer, new ScopeRule(scope, new BuiltInKinds()));
        return new ValidationTests(config, check, deadline::isSpent, HaproxyValidator.NONE).run();
    }

    @Override
    public <T> T inTurn(String namespace, Supplier<T> rendering) {
        return rendering.get();
    }
}
