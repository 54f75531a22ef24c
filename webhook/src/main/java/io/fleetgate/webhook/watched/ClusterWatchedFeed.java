package io.fleetgate.webhook.watched;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.cluster.informer.StoreListener;
import io.fleetgate.cluster.resource.ResourceInformers;
import io.fleetgate.cluster.schema.RefreshedApis;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.ResourceReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configs of a cluster and the resources they watch. It receives config changes from the fleet store and compiles
 * them on its own thread.
 */
public final class ClusterWatchedFeed extends WatchedFeed implements StoreListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterWatchedFeed.class);
    private static final long POLL_MILLIS = 100;

    private final ResourceInformers informers;
    private final RefreshedApis apis;
    private final LiveCluster cluster;
    private final CompiledConfigs compiled;
    private final Semaphore changes = new Semaphore(0);
    private final CountDownLatch started = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable Snapshot latest;
    /** Supplies the state to requests. Each new state is a new instance, which {@link #now} compares by identity. */
    private volatile Supplier<WatchedSnapshot> published =
            live(new ValidatingConfigIndex(Completeness.NOT_SYNCED, List.of()));

    private volatile List<String> notices = List.of();

    private ClusterWatchedFeed(
            ResourceInformers informers, RefreshedApis apis, LiveCluster cluster, ScopePolicy policy) {
        this.informers = informers;
        this.apis = apis;
        this.cluster = cluster;
        this.compiled = new CompiledConfigs(config -> ValidationEligibility.of(config, policy));
        this.thread = Thread.ofPlatform().daemon().name("configs").unstarted(this::watchUntilClosed);
    }

    /** Starts a feed that has no configs until the store reports some. Takes ownership of the informers and APIs. */
    public static ClusterWatchedFeed start(
            ResourceInformers informers, RefreshedApis apis, LiveCluster cluster, ScopePolicy policy) {
        ClusterWatchedFeed feed = new ClusterWatchedFeed(informers, apis, cluster, policy);
        feed.thread.start();
        return feed;
    }

    /** Signals the feed's thread and does not block. */
    @Override
    public void changed(StoreChange change) {
        if (concernsConfigs(change)) {
            latest = change.after();
            changes.release();
        }
    }

    /** Reads the published state before and after the resources, so that configs and resources match. */
    @Override
    WatchedSnapshot now() {
        while (true) {
            Supplier<WatchedSnapshot> known = published;
            WatchedSnapshot now = known.get();
            if (known.equals(published)) {
                return now;
            }
        }
    }

    @Override
    Optional<LiveCluster> cluster() {
        return Optional.of(cluster);
    }

    @Override
    ResourceReader reader(Duration timeout) {
        return informers.reader(timeout);
    }

    @Override
    public List<String> missing() {
        return started.getCount() > 0 ? List.of("watched resources: not synced yet") : List.of();
    }

    @Override
    public List<String> notices() {
        return Stream.of(notices, informers.notices(), apis.notices())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void awaitStarted() throws InterruptedException {
        started.await();
    }

    @Override
    public void close() {
        thread.interrupt();
        informers.close();
        apis.close();
    }

    private static boolean concernsConfigs(StoreChange change) {
        return switch (change) {
            case StoreChange.SyncState syncState -> syncState.kind().equals(HapticKinds.TEMPLATE_CONFIG);
            case StoreChange.Objects objects ->
                objects.changes().changes().stream()
                                .anyMatch(each -> each.kind().equals(HapticKinds.TEMPLATE_CONFIG))
                        || objects.unreadable().stream()
                                .anyMatch(each -> each.kind().equals(HapticKinds.TEMPLATE_CONFIG));
        };
    }

    private void watchUntilClosed() {
        try {
            while (true) {
                long timeout = started.getCount() > 0 ? POLL_MILLIS : Long.MAX_VALUE;
                boolean hasChanged = changes.tryAcquire(timeout, TimeUnit.MILLISECONDS);
                changes.drainPermits();
                Snapshot snapshot = latest;
                if (hasChanged && snapshot != null) {
                    update(snapshot);
                }
                if (isStarted(snapshot)) {
                    started.countDown();
                }
            }
        } catch (InterruptedException e) {
            LOG.atDebug().log("closed");
        }
    }

    /** Whether the watched resources and API discovery have each synced or failed. */
    private boolean isStarted(@Nullable Snapshot snapshot) {
        return snapshot != null
                && snapshot.completeness(HapticKinds.TEMPLATE_CONFIG) instanceof Completeness.Complete
                && !informers.isStarting()
                && !apis.isStarting();
    }

    private void update(Snapshot snapshot) {
        Completeness completeness = snapshot.completeness(HapticKinds.TEMPLATE_CONFIG);
        if (completeness instanceof Completeness.Complete) {
            compiled.replaceBy(snapshot.readable().list(HapticKinds.TEMPLATE_CONFIG));
            notices = Stream.concat(compiled.notices().stream(), unreadable(snapshot))
                    .toList();
        }
        ValidatingConfigIndex next = new ValidatingConfigIndex(completeness, compiled.validating());
        // Requests get the last state while the set of watches changes.
        WatchedSnapshot last = now();
        published = () -> last;
        informers.follow(next.watches());
        published = live(next);
    }

    private Supplier<WatchedSnapshot> live(ValidatingConfigIndex configs) {
        return () -> new WatchedSnapshot(configs, informers.current(), apis.current());
    }

    private static Stream<String> unreadable(Snapshot snapshot) {
        return snapshot.unreadable(HapticKinds.TEMPLATE_CONFIG).values().stream()
                .map(each -> "HAProxyTemplateConfig " + each.asRead().key()
                        + " validates nothing, because it cannot be read: " + each.why());
    }
}
