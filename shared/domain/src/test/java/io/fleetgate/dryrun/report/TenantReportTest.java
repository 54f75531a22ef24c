package io.fleetgate.dryrun.report;

import static io.fleetgate.fixture.Tenants.ADMINS;
import static io.fleetgate.fixture.Tenants.SHOP;
import static io.fleetgate.fixture.Tenants.claim;
import static io.fleetgate.fixture.Tenants.cluster;
import static io.fleetgate.fixture.Tenants.plan;
import static io.fleetgate.fixture.Yaml.target;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.dryrun.plan.ObjectPlan;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Golden;
import io.fleetgate.fixture.Reports;
import io.fleetgate.fixture.Tenants;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.preview.TenantPlan;
import io.fleetgate.tenancy.provision.ClaimState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TenantReportTest {

    private static final String STORED = SHOP + claim(ADMINS, "", "quota: {hard: {pods: 77}}");
    private static final String EDGE = Yaml.renderingTarget("shop/edge", "");
    private static final String ADD_ON = Yaml.registry("shop/deploy", "")
            + Yaml.version("shop/v", "app")
            + Yaml.object("Release", "shop/app", "", "componentVersionRef: {name: v}")
            + Yaml.profile("shop/app", "app", "{}");

    @Test
    void documentedExampleMatchesTheGoldenPlan() throws IOException {
        Plan plan = plan(
                TenantPolicy.DEFAULT,
                "",
                Fleet.apply(Files.readString(Path.of("../../docs/examples/tenants/shop.yaml"))));

        Golden.assertPrinted("tenants/new/plan.txt", Reports.verboseText(plan, Deadline.UNLIMITED));
    }

    @Test
    void narrowedBoundaryMatchesTheGoldenPlan() throws IOException {
        Plan plan = plan(
                TenantPolicy.DEFAULT,
                STORED + cluster("c", ""),
                Fleet.apply(claim(ADMINS, "", "quota: {hard: {pods: 5}}") + cluster("c", "selfInit: {enabled: true}")));

        Golden.assertPrinted("tenants/narrowed/plan.json", Reports.json(plan, Deadline.UNLIMITED));
    }

    @Test
    void aTenantOfAFolderIsDeletedAsIfItHadBeenProvisioned() {
        List<Proposal> deletion = List.of(Fleet.delete(OpenBaoKinds.TENANT, ADMINS));

        assertThat(plan(TenantPolicy.DEFAULT, STORED, deletion)
                        .tenants()
                        .getFirst()
                        .objects())
                .extracting(TenantPlan.Difference::action)
                .containsExactly("delete", "delete", "delete");
        assertThat(plan(TenantPolicy.DEFAULT, STORED + cluster("c", ""), deletion)
                        .tenants()
                        .getFirst()
                        .objects())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/own", "bank/hostile"})
    void deniedPlanDoesNotRevealATrustedClaim(String key) {
        Plan plan = plan(TenantPolicy.DEFAULT, STORED, Fleet.apply(claim(key, "", "")));

        assertThat(new String(Reports.verboseText(plan, Deadline.UNLIMITED), StandardCharsets.UTF_8))
                .startsWith("denied")
                .doesNotContain(ADMINS, "77");
    }

    @Test
    void targetWarnsOfAMissingHandoffUnlessTheChangeAddsItsTenant() {
        String edge = target("shop/edge", "");

        assertThat(plan(Tenants.MULTI, SHOP, Fleet.apply(edge)).problems().toString())
                .contains("is not handed over");
        assertThat(plan(Tenants.MULTI, SHOP, Fleet.apply(edge + claim(ADMINS, "", "")))
                        .problems()
                        .toString())
                .doesNotContain("is not handed over");
    }

    @Test
    void targetInAProtectedNamespaceHasToMove() {
        assertThat(plan(Tenants.MULTI, SHOP, Fleet.apply(target("default/edge", "")))
                        .problems()
                        .toString())
                .contains("move the targets to a namespace that has a tenant")
                .doesNotContain("create an OpenBaoTenant");
    }

    @Test
    void targetWithoutAHandoffIsPlannedWithoutItsRenderTasks() {
        assertThat(operatorWrites(SHOP + ADD_ON, Fleet.apply(EDGE)))
                .contains("CREATE ReleaseBinding")
                .noneMatch(write -> write.contains("Render") || write.contains("Target"));
        assertThat(operatorWrites(SHOP + ADD_ON, Fleet.apply(EDGE + claim(ADMINS, "", ""))))
                .contains("CREATE ReleaseBinding", "CREATE RenderTask", "UPDATE Target");
    }

    @Test
    void deletedTargetIsCleanedUpWithoutAHandoff() {
        String reconciled = plan(TenantPolicy.DEFAULT, ADD_ON, Fleet.apply(EDGE)).objects().stream()
                .filter(write -> write.origin() == ObjectPlan.Origin.OPERATOR)
                .filter(write -> List.of(SolarKinds.TARGET, SolarKinds.RENDER_TASK)
                        .contains(write.id().kind()))
                .map(write -> "---\n" + write.after().orElseThrow() + "\n")
                .collect(Collectors.joining());

        assertThat(operatorWrites(SHOP + ADD_ON + reconciled, List.of(Fleet.delete(SolarKinds.TARGET, "shop/edge"))))
                .filteredOn(write -> write.contains("RenderTask"))
                .containsExactly("DELETE RenderTask");
    }

    @Test
    void aForeignObjectAmongTheDocumentsTakesItsName() {
        Plan plan =
                plan(TenantPolicy.DEFAULT, SHOP, Fleet.apply(Tenants.FOREIGN_QUOTA + claim(ADMINS, "", "quota: {}")));

        assertThat(plan.tenants().getFirst().claims().getFirst().state().cause())
                .isEqualTo(ClaimState.Cause.NAME_TAKEN);
    }

    private static List<String> operatorWrites(String stored, List<Proposal> proposals) {
        return plan(Tenants.MULTI, stored, proposals).objects().stream()
                .filter(write -> write.origin() == ObjectPlan.Origin.OPERATOR)
                .map(write -> write.action() + " " + write.id().kind().name())
                .toList();
    }
}
