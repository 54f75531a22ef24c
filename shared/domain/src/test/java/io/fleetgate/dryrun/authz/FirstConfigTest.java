package io.fleetgate.dryrun.authz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.document.Limits;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.dryrun.plan.TargetScope;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.fixture.DryRuns;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.output.ConfigChecks;
import io.fleetgate.templates.output.PlainChecks;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validationtests.TestReport;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.templates.watched.ResourceStore;
import io.fleetgate.templates.watched.StaticObjects;
import io.fleetgate.templates.watched.watch.Watch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A proposed config that watches Services, which no stored config does. */
class FirstConfigTest {
    private static final String CONFIG = """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: ports, namespace: shop}
            spec:
              watchedResources:
                services: {apiVersion: v1, resources: services, indexBy: [metadata.name]}
              k8sResources:
                ports:
                  template: |
                    {% for service in resources.services.List() %}
                    ---
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: "{{ service.metadata.name }}", namespace: shop}
                    data: {port: "{{ service.spec.ports[0].port }}"}
                    {% endfor %}
            """;
    private static final StaticObjects CLUSTER =
            new StaticObjects(documents(service("shop", "web") + service("bank", "vault")).stream()
                    .map(Document::json)
                    .toList());

    private final List<Watch> listed = new ArrayList<>();

    @Test
    void isRenderedFromOneReadOfItsOwnNamespace() {
        Plan plan = plan(DryRuns.within("shop"), CLUSTER::store, CONFIG);

        assertThat(rendered(plan)).containsExactly("web");
        assertThat(listed).singleElement().extracting(Watch::namespaces).isEqualTo(Optional.of(Set.of("shop")));
    }

    @Test
    void isDeniedForATypo() {
        assertThat(plan(CallerPermissions.EVERYTHING, CLUSTER::store, CONFIG.replace("spec.ports", "spec.prots"))
                        .outcome())
                .isEqualTo(Plan.Outcome.DENIED);
    }

    @Test
    void seesAServiceOfTheSameChange() {
        assertThat(rendered(plan(DryRuns.within("shop"), CLUSTER::store, CONFIG + service("shop", "api"))))
                .containsExactly("api", "web");
    }

    @Test
    void nothingIsReadForACallerWhoMayNotListServices() {
        CallerPermissions withoutServices =
                (_, resource, namespace) -> namespace.equals("shop") && !resource.equals("services");

        assertThatThrownBy(() -> plan(withoutServices, CLUSTER::store, CONFIG)).isInstanceOf(ForbiddenException.class);
        assertThat(listed).isEmpty();
    }

    @Test
    void nothingIsReadForAConfigThatLeavesItsScope() {
        Plan plan = plan(
                CallerPermissions.EVERYTHING,
                CLUSTER::store,
                CONFIG.replace("resources: services", "resources: secrets"));

        assertThat(plan.outcome()).isEqualTo(Plan.Outcome.DENIED);
        assertThat(listed).isEmpty();
    }

    @Test
    void aFailedReadRendersNothingAndSaysWhy() {
        Plan plan = plan(
                CallerPermissions.EVERYTHING,
                watch -> ResourceStore.unsynced(watch).with(new Completeness.ReadFailed("timed out")),
                CONFIG);

        assertThat(plan.rendered()).isEmpty();
        assertThat(plan.problems()).singleElement().satisfies(found -> {
            assertThat(found.problem().reason()).isEqualTo(Reason.NOT_COMPUTED);
            assertThat(found.problem().message()).contains("services", "timed out");
        });
    }

    private Plan plan(CallerPermissions permissions, Function<Watch, ResourceStore> cluster, String documents) {
        ResourceReader reader = (known, _, watches) -> {
            watches.entries().stream().filter(watch -> !watch.selectsNothing()).forEach(listed::add);
            return known.with(cluster.apply(watches.entries().getFirst()));
        };
        VisiblePlanner empty =
                DryRuns.planner(Fleet.empty().with(HapticKinds.TEMPLATE_CONFIG, Completeness.COMPLETE), permissions);
        WatchedConfigs none = WatchedConfigs.NONE;
        WatchedConfigs watched = new WatchedConfigs(
                none.completeness(),
                List.of(),
                none.resources(),
                none.policy(),
                none.names(),
                none.apis(),
                new Reading(reader));
        return new VisiblePlanner(empty.planner(), empty.whole(), watched, permissions, empty.time(), empty.budget())
                .plan(
                        documents(documents).stream()
                                .<Proposal>map(
                                        each -> new Proposal.Apply(FleetgateKinds.CATALOG.read(each.json()), each))
                                .toList(),
                        TargetScope.CHANGED);
    }

    private static List<String> rendered(Plan plan) {
        return plan.rendered().getFirst().objects().shown().stream()
                .map(object -> object.id().key().name())
                .toList();
    }

    private static String service(String namespace, String name) {
        return "---\n{apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s}, spec: {ports: [{port: 80}]}}\n"
                .formatted(namespace, name);
    }

    private static List<Document> documents(String yaml) {
        return Documents.read(yaml.getBytes(StandardCharsets.UTF_8), Limits.DEFAULT)
                .documents();
    }

    private record Reading(ResourceReader reader) implements ConfigChecks {
        private static final PlainChecks PLAIN = new PlainChecks();

        @Override
        public ConfigCheck of(ObjectKey config, ConfigScope scope, PublishedApis apis, Deadline deadline) {
            return PLAIN.of(config, scope, apis, deadline);
        }

        @Override
        public TestReport test(TemplateConfig config, ConfigScope scope, Deadline deadline) {
            return PLAIN.test(config, scope, deadline);
        }

        @Override
        public <T> T inTurn(String namespace, Supplier<T> rendering) {
            return rendering.get();
        }
    }
}
