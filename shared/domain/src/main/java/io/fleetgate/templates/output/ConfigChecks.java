package io.fleetgate.templates.output;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validationtests.TestReport;
import io.fleetgate.templates.watched.ResourceReader;
import java.util.function.Supplier;

/** Validates configs and their output for dry-run plans in the same way as for admission. */
public interface ConfigChecks {

    /** The check of a config's output, bounded by the deadline. */
    ConfigCheck of(ObjectKey config, ConfigScope scope, PublishedApis apis, Deadline deadline);

    /** Reads the resources that a proposed config would watch. The caller must close it. */
    default ResourceReader reader() {
        return ResourceReader.NONE;
    }

    /** Runs the validation tests of a config. */
    TestReport test(TemplateConfig config, ConfigScope scope, Deadline deadline);

    /**
     * Runs a rendering after waiting in the namespace's fair queue, which limits concurrent renderings.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the deadline passes first
     */
    <T> T inTurn(String namespace, Supplier<T> rendering);
}
