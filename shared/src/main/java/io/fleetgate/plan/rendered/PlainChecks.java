package io.fleetgate.plan.rendered;

import io.fleetgate.object.ObjectKey;
import io.fleetgate.plan.applied.LiveCluster;
import io.fleetgate.scope.BuiltInKinds;
import io.fleetgate.scope.ConfigScope;
import io.fleetgate.store.Allowance;
import io.fleetgate.template.budget.RenderLimits;
import io.fleetgate.templating.TemplateConfig;
import io.fleetgate.templating.judgement.ConfigCheck;
import io.fleetgate.templating.judgement.ScopeRule;
import io.fleetgate.templating.proxy.external.ProxyJudge;
import io.fleetgate.templating.rendering.ConfigRenderer;
import io.fleetgate.templating.schema.PublishedApis;
import io.fleetgate.templating.test.TestReport;
import io.fleetgate.templating.test.ValidationTests;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks that ask no HAProxy, remember nothing and wait for nobody. */
public record PlainChecks() implements ConfigChecks {

    @Override
    public ConfigCheck of(ObjectKey config, ConfigScope scope, PublishedApis apis, Allowance allowance) {
        return new ConfigCheck(renderer(allowance), apis, new ScopeRule(scope, apis));
    }

    @Override
    public TestReport test(TemplateConfig config, ConfigScope scope, Allowance allowance) {
        ConfigCheck check = new ConfigCheck(renderer(allowance), new ScopeRule(scope, new BuiltInKinds()));
        return new ValidationTests(config, check, allowance::isSpent, ProxyJudge.NONE).run();
    }

    @Override
    public <T> T inTurn(String namespace, Supplier<T> rendering) {
        return rendering.get();
    }

    @Override
    public Optional<LiveCluster> cluster() {
        return Optional.empty();
    }

    private static ConfigRenderer renderer(Allowance allowance) {
        return new ConfigRenderer(RenderLimits.DEFAULT, allowance::isSpent);
    }
}
