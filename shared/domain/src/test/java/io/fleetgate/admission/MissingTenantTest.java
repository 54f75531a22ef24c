package io.fleetgate.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Tenants;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.tenancy.TenantPolicy;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingTenantTest {
    private static final FleetObject<?> TARGET = Fleet.object(Yaml.target("shop/edge", ""));

    @Test
    void aTargetWithoutATenantIsToldWhatItWaitsFor() {
        assertThat(warnings(Tenants.MULTI, "", new Change.Create(TARGET)))
                .containsExactly("this Target is not reconciled until namespace shop is handed over");
    }

    @Test
    void aTargetInAProtectedNamespaceIsToldThatNoTenantCanHelp() {
        assertThat(warnings(Tenants.MULTI, "", new Change.Create(Fleet.object(Yaml.target("default/edge", "")))))
                .containsExactly(
                        "this Target is not reconciled, because namespace default is protected and cannot have a tenant");
    }

    @Test
    void aConfigWithoutATenantIsToldWhatItWaitsFor() throws IOException {
        FleetObject<?> config = FleetObject.read(HapticKinds.TEMPLATE_CONFIG, (ObjectNode) new YAMLMapper()
                .readTree(
                        "{apiVersion: haproxy-haptic.org/v1alpha1, kind: HAProxyTemplateConfig, metadata: {namespace: shop, name: edge},"
                                + " spec: {k8sResources: {all: {template: '# nothing'}}}}"));

        assertThat(warnings(Tenants.MULTI, "", new Change.Create(config))).hasSize(1);
    }

    @Test
    void aTenantThatIsNotProvisionedYetIsEnough() {
        assertThat(warnings(Tenants.MULTI, Tenants.claim(Tenants.ADMINS, "", ""), new Change.Create(TARGET)))
                .isEmpty();
    }

    @Test
    void aDeletionNeedsNoTenant() {
        assertThat(warnings(Tenants.MULTI, "", new Change.Delete(TARGET))).isEmpty();
    }

    @Test
    void singleTenantModeNeedsNoTenant() {
        assertThat(warnings(TenantPolicy.DEFAULT, "", new Change.Create(TARGET)))
                .isEmpty();
    }

    private static List<String> warnings(TenantPolicy policy, String stored, Change change) {
        Snapshot snapshot =
                Tenants.stored(Tenants.SHOP + stored).with(HapticKinds.TEMPLATE_CONFIG, Completeness.COMPLETE);
        return new AdmissionRules(RulePolicy.DEFAULT)
                .with(policy).admit(snapshot, change, RolloutPolicy.DEFAULT, Deadline.UNLIMITED).warnings().stream()
                        .filter(warning -> warning.reason() == Reason.NOT_PROVISIONED)
                        .map(Problem::statement)
                        .toList();
    }
}
