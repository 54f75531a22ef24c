package io.fleetgate.webhook.watched;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.output.ConfigChecks;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validationtests.TestReport;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.webhook.http.ResponseDeadline;
import java.util.function.Supplier;

/** The admission checks for a dry-run request. They use the request's deadline, which is also the plan's. */
record RequestChecks(
        Checks checks, TestReports reports, RenderLimiter limiter, ResourceReader reader, ResponseDeadline time)
        implements ConfigChecks {

    @Override
    public ConfigCheck of(ObjectKey config, ConfigScope scope, PublishedApis apis, Deadline deadline) {
        return checks.of(config, scope, apis, time);
    }

    @Override
    public TestReport test(TemplateConfig config, ConfigScope scope, Deadline deadline) {
        return reports.of(config, scope, time);
    }

    @Override
    public <T> T inTurn(String namespace, Supplier<T> rendering) {
        return limiter.await(limiter.submit(namespace, rendering), time);
    }
}
