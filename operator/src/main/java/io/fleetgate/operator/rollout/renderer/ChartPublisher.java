package io.fleetgate.operator.rollout.renderer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.oci.ChartPackage;
import io.fleetgate.operator.oci.ChartRepository;
import io.fleetgate.operator.oci.RegistryClient;
import io.fleetgate.operator.oci.RegistryException;
import io.fleetgate.operator.oci.RegistryTag;
import io.fleetgate.operator.oci.TagResponse;
import io.fleetgate.operator.rollout.credentials.LookupFailedException;
import io.fleetgate.operator.rollout.credentials.RegistrySecrets;
import io.fleetgate.operator.rollout.credentials.UnusableCredentialsException;
import io.fleetgate.rollout.chart.BootstrapSuccession;
import io.fleetgate.rollout.chart.PendingTask;
import io.fleetgate.rollout.chart.artifact.RegistryOptions;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.chart.helm.HelmCharts;
import io.fleetgate.rollout.chart.helm.InvalidChartException;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.RenderResult;
import io.fleetgate.rollout.chart.task.TaskType;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Packages the chart of one task and makes sure that the registry has it. A tag alone proves nothing: the digest has to match. */
public final class ChartPublisher {

    private static final Logger LOG = LoggerFactory.getLogger(ChartPublisher.class);
    private static final int CACHED_CHARTS = 64;

    private final RegistryClient registries;
    private final RegistrySecrets secrets;
    private final ChartNaming naming;
    private final MeterRegistry metrics;

    /** The tasks of one release appear Target by Target, and all need the same package. */
    private final Cache<ReleaseRendering, ChartPackage> releaseCharts = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(CACHED_CHARTS)
            .build();

    public ChartPublisher(
            RegistryClient registries, RegistrySecrets secrets, ChartNaming naming, MeterRegistry metrics) {
        this.registries = registries;
        this.secrets = secrets;
        this.naming = naming;
        this.metrics = metrics;
    }

    PushOutcome publish(Snapshot snapshot, PendingTask task) throws InterruptedException {
        try {
            ChartPackage chart = packaged(task);
            ChartRepository repository = open(task);
            return TaskType.isBootstrap(task.task().spec())
                    ? publishBootstrap(snapshot, task, chart, repository)
                    : repository.has(chart) ? done(task, "present") : push(task, chart, repository);
        } catch (InvalidChartException e) {
            return new PushOutcome.Final(new RenderResult.Invalid(String.valueOf(e.getMessage())));
        } catch (UnusableCredentialsException e) {
            return retry(task, e.answer(), true, Duration.ZERO);
        } catch (LookupFailedException e) {
            var unreadable = new TagResponse.Failed(TagResponse.Fault.CREDENTIALS, String.valueOf(e.getMessage()));
            return retry(task, unreadable, true, e.retryAfter());
        } catch (RegistryException e) {
            return e.answer() instanceof TagResponse.Failed failed
                    ? retry(task, failed, e.isRegistryWide(), e.retryAfter())
                    : new PushOutcome.Stopped();
        }
    }

    private ChartPackage packaged(PendingTask task) throws InvalidChartException {
        RenderTaskSpec spec = task.task().spec();
        if (TaskType.isBootstrap(spec)) {
            return build(spec, BootstrapSuccession.annotations(task));
        }
        ChartPackage chart = releaseCharts.getIfPresent(spec.release());
        if (chart == null) {
            chart = build(spec, new TreeMap<>());
            releaseCharts.put(spec.release(), chart);
        }
        return chart;
    }

    private ChartPackage build(RenderTaskSpec spec, SortedMap<String, String> annotations)
            throws InvalidChartException {
        ChartPackage chart = ChartPackage.of(HelmCharts.build(spec, naming), annotations);
        Counter.builder("fleetgate.operator.chart.builds")
                .description("Charts that were packaged.")
                .tag("type", spec.type())
                .register(metrics)
                .increment();
        return chart;
    }

    private ChartRepository open(PendingTask task)
            throws UnusableCredentialsException, LookupFailedException, RegistryException, InterruptedException {
        FleetObject<RegistrySpec> registry = task.destination().registry();
        RegistryTag tag = RegistryTag.in(
                registry.spec(),
                task.task().spec().repository(),
                task.task().spec().tag());
        return registries.open(tag, secrets.login(RegistryOptions.secret(registry), tag.host()));
    }

    private PushOutcome publishBootstrap(
            Snapshot snapshot, PendingTask task, ChartPackage chart, ChartRepository repository)
            throws RegistryException, InterruptedException {
        OptionalLong highest = BootstrapSuccession.highest(repository.tags());
        if (highest.isEmpty()) {
            return push(task, chart, repository);
        }
        ChartRepository.Manifest published = repository.manifest(RenderNames.bootstrapTag(highest.getAsLong()));
        if (published.json().equals(chart.manifest())) {
            return done(task, "present");
        }
        Optional<RenderResult> objection =
                BootstrapSuccession.objection(snapshot, task, highest.getAsLong(), published.annotations());
        if (objection.isEmpty()) {
            return push(task, chart, repository);
        }
        return objection.get() instanceof RenderResult.Blocked
                ? new PushOutcome.Retry(objection.get(), false, Duration.ZERO)
                : new PushOutcome.Final(objection.get());
    }

    private PushOutcome push(PendingTask task, ChartPackage chart, ChartRepository repository)
            throws RegistryException, InterruptedException {
        repository.push(chart);
        LOG.atDebug()
                .addKeyValue("chart", task.address().url())
                .addKeyValue("digest", chart.digest())
                .log("pushed a chart");
        return done(task, "pushed");
    }

    private PushOutcome done(PendingTask task, String outcome) {
        count(task, outcome);
        return new PushOutcome.Final(new RenderResult.Pushed(task.address()));
    }

    private PushOutcome retry(PendingTask task, TagResponse.Failed failed, boolean isRegistryWide, Duration after) {
        count(task, "failed");
        LOG.atWarn()
                .addKeyValue("chart", task.address().url())
                .addKeyValue("cause", failed.message())
                .log("push failed; retrying with backoff");
        ConditionReason reason = switch (failed.fault()) {
            case CREDENTIALS -> ConditionReason.AUTH_FAILED;
            case REGISTRY -> ConditionReason.REGISTRY_UNAVAILABLE;
        };
        return new PushOutcome.Retry(new RenderResult.Blocked(reason, failed.message()), isRegistryWide, after);
    }

    private void count(PendingTask task, String outcome) {
        Counter.builder("fleetgate.operator.chart.pushes")
                .description("Push attempts by outcome: pushed, present (the registry had the same digest) or failed.")
                .tag("type", task.task().spec().type())
                .tag("outcome", outcome)
                .register(metrics)
                .increment();
    }
}
