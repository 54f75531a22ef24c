package io.fleetgate.operator.provisioning;

import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.document.Limits;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.fixture.Shipped;
import io.fleetgate.operator.RunningControllers;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.apiserver.Call;
import io.fleetgate.operator.apiserver.InMemoryApiServer;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.tenancy.Provisioner;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.TenantPolicy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A site on the in-memory API server, with a restartable provisioner. The shipped admission policies are stored but not
 * enforced.
 */
final class ScriptedSite implements AutoCloseable {

    static final String ADMISSION = "apis/admissionregistration.k8s.io/v1/";

    private final InMemoryApiServer server;
    private final Site site;
    private final Duration requestTimeout;
    private SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private Runnable stop = () -> {};

    ScriptedSite(Duration requestTimeout) throws IOException {
        this.requestTimeout = requestTimeout;
        this.server = InMemoryApiServer.start();
        this.site = Site.of(server.clientConfig("person")).created();
        KindCatalog kinds = new KindCatalog(TenancyKinds.OF_ADMISSION);
        for (Document policy : Documents.read(
                        Shipped.text("tenants/policies").getBytes(StandardCharsets.UTF_8), Limits.DEFAULT)
                .documents()) {
            site.person()
                    .create(
                            ADMISSION
                                    + kinds.find(policy.json().path("kind").asText())
                                            .orElseThrow()
                                            .plural(),
                            policy.json().toString());
        }
    }

    /** Whether the provisioner sent the call. Events are excluded. */
    static boolean isOurs(Call call) {
        return !call.client().equals("person") && !call.isIn("events.k8s.io");
    }

    InMemoryApiServer server() {
        return server;
    }

    Site site() {
        return site;
    }

    /** Starts a provisioner, replacing the running one. */
    void lead(TenantPolicy policy) {
        kill();
        metrics = new SimpleMeterRegistry();
        Duration minute = Duration.ofMinutes(1);
        EventRecorder events = new EventRecorder("test", metrics);
        WriteGateway gateway = new WriteGateway(
                ClusterClient.create(server.clientConfig()),
                () -> requestTimeout,
                OperatorAccess::isDeclaredWrite,
                new WriteLimits(4, 100_000),
                metrics);
        events.start(gateway::perform);
        Provisioner provisioner = new Provisioner(
                ClusterClient.create(server.clientConfig()),
                new Provisioner.Settings(
                        policy,
                        new Scope(Set.of(ControllerName.TENANTS), Set.of()),
                        new ReadTimeouts(minute.multipliedBy(3), requestTimeout, minute, minute.multipliedBy(2)),
                        Duration.ofHours(1)),
                gateway,
                events,
                metrics);
        provisioner.onStarted();
        stop = () -> {
            events.close();
            provisioner.close();
            gateway.close();
        };
    }

    void kill() {
        server.restart();
        stop.run();
        stop = () -> {};
    }

    /** Waits until a gauge of the provisioner is 1. */
    void await(String gauge) {
        RunningControllers.await(
                gauge,
                () -> metrics.get("fleetgate.operator.tenants." + gauge).gauge().value() == 1);
    }

    /** The provisioner's writes since the call log was cleared, as method and last path segment. */
    List<String> writes() {
        return server.calls().writes().stream()
                .filter(ScriptedSite::isOurs)
                .map(call -> call.request().method() + " "
                        + call.request()
                                .path()
                                .replaceFirst(".*/(openbao-operator-tenant-)?", "")
                                .replace(site.name(), "namespace"))
                .toList();
    }

    @Override
    public void close() throws IOException {
        kill();
        site.close();
        server.close();
    }
}
