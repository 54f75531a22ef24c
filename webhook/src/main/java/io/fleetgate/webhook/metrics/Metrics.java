package io.fleetgate.webhook.metrics;

import io.fleetgate.webhook.dryrun.DryRunOutcome;
import io.fleetgate.webhook.tls.ServedCertificates;
import io.fleetgate.webhook.watched.SkippedReviews;
import io.javalin.config.RoutesConfig;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** {@code GET /metrics} in the Prometheus text format. */
public final class Metrics implements Consumer<RoutesConfig> {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /** Starts with only the JVM memory metrics. */
    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
    }

    @Override
    public void accept(RoutesConfig routes) {
        routes.get("/metrics", context -> context.contentType(TEXT).result(registry.scrape()));
    }

    /** Adds a readiness gauge, because unready replicas are scraped too. */
    public void addReadiness(BooleanSupplier isReady) {
        gauge("fleetgate.ready", "1 while /readyz reports ready.", () -> isReady.getAsBoolean() ? 1 : 0);
    }

    public void addMemoryUsage(Supplier<Number> usage) {
        gauge(
                "fleetgate.memory.usage.ratio",
                "Fraction of the cache's memory budget that is in use. At 1, the largest kinds are dropped.",
                usage);
    }

    public void addCertificates(ServedCertificates certificates) {
        gauge(
                "fleetgate.certificate.expiry.timestamp.seconds",
                "Expiry time of the serving certificate chain; 0 if there is none.",
                () -> certificates.notAfter().getEpochSecond());
        gauge(
                "fleetgate.certificate.refused",
                "1 while the files in the certificate directory cannot be served.",
                () -> certificates.notices().isEmpty() ? 0 : 1);
    }

    public void addSkippedReviews(SkippedReviews skipped) {
        FunctionCounter.builder("fleetgate.admission.unauthenticated", skipped, SkippedReviews::count)
                .description("Admission requests for which no template ran, because the caller was not authenticated.")
                .register(registry);
    }

    /** Counts {@code /v1/dry-run} responses. Every outcome is registered at once, so that it is exported from zero. */
    public Consumer<DryRunOutcome> dryRunObserver() {
        Map<DryRunOutcome, Counter> counters = new EnumMap<>(DryRunOutcome.class);
        for (DryRunOutcome outcome : DryRunOutcome.values()) {
            Counter.Builder plans = Counter.builder("fleetgate.dry.run.plans")
                    .description("Dry-run requests by outcome.")
                    .tag("outcome", outcome.name().toLowerCase(Locale.ROOT));
            counters.put(outcome, plans.register(registry));
        }
        return outcome -> Objects.requireNonNull(counters.get(outcome)).increment();
    }

    public MeterRegistry registry() {
        return registry;
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }
}
