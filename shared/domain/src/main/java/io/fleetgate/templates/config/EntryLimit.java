package io.fleetgate.templates.config;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.util.Optional;

/** Limits the number of entry points in a config. Snippets do not count. */
public final class EntryLimit {
    private static final int MAX_ENTRIES = 500;

    private EntryLimit() {}

    public static Optional<Problem> problem(HAProxyTemplateConfigSpec spec) {
        int entries = count(spec);
        return entries <= MAX_ENTRIES
                ? Optional.empty()
                : Optional.of(Problem.error(
                        "spec",
                        Reason.TOO_LARGE,
                        "has " + entries + " templates to render, more than the limit of " + MAX_ENTRIES,
                        "render several objects from one template, or split the config"));
    }

    private static int count(HAProxyTemplateConfigSpec spec) {
        int main = spec.haproxyConfig().template().isEmpty() ? 0 : 1;
        int files = spec.maps().size()
                + spec.files().size()
                + spec.sslCertificates().size();
        return main + files + spec.k8sResources().size();
    }
}
