package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.report.PlanFormat;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two ServiceAccounts with different permissions, reviewed by a real API server. */
class CallersE2E {
    private static final Path CHANGE = Path.of("../../docs/examples/changes/kyverno-next-everywhere.yaml");

    @AutoClose
    private static Release release;

    @AutoClose
    private static ExposedService service;

    private static String platform;
    private static String team;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        service = new ExposedService(release);
        platform = service.token("platform");
        team = service.token("team");
    }

    @Test
    void aTokenThatIsMadeUpOrForAnotherAudienceIsRefused() throws IOException, InterruptedException {
        for (String token : List.of(
                "made-up",
                shell("kubectl create token platform --audience=other").strip())) {
            assertThat(service.explain(token, "targets/fleet/edge-berlin").statusCode())
                    .isEqualTo(401);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theTeamLearnsThatObjectsAreHiddenButNotWhich(PlanFormat format) throws IOException, InterruptedException {
        assertThat(plan(platform, format)).contains("1 target gains").doesNotContain(CallerPermissions.HIDDEN);
        assertThat(plan(team, format))
                .contains(CallerPermissions.HIDDEN, "0 targets gain, 1 switches")
                .doesNotContain("falco");
    }

    @Test
    void addingHiddenObjectsDoesNotChangeTheResponse() throws IOException, InterruptedException {
        String plan = plan(team, PlanFormat.JSON);
        String explanation = service.explain(team, "targets/fleet/edge-berlin").body();

        release.controlPlane()
                .apply(Files.readString(Path.of("../../docs/examples/fleet/security-team.yaml"))
                        .replace("falco", "tetragon"));
        try {
            release.await(() -> plan(platform, PlanFormat.JSON).contains("\"tetragon\""));

            assertThat(plan(team, PlanFormat.JSON)).isEqualTo(plan);
            assertThat(service.explain(team, "targets/fleet/edge-berlin").body())
                    .isEqualTo(explanation)
                    .contains("kyverno")
                    .doesNotContain("falco");
        } finally {
            shell(
                    "kubectl delete --namespace=security profile/tetragon release/tetragon componentversion/tetragon-0-39-0");
            release.await(() -> !plan(platform, PlanFormat.JSON).contains("tetragon"));
        }
    }

    @Test
    void aRefusalIsTheSameWhetherTheObjectExistsOrNot() throws IOException, InterruptedException {
        assertThat(service.explain(team, "releases/security/falco").body())
                .contains("Forbidden")
                .isEqualTo(service.explain(team, "releases/security/none").body());
        assertThat(service.dryRun(team, "delete=Release/security/falco", "").body())
                .contains("Forbidden")
                .isEqualTo(
                        service.dryRun(team, "delete=Release/security/none", "").body());
    }

    @Test
    void aSecretCannotBeGuessedByWhatTheApplierWouldDoToIt() throws IOException, InterruptedException {
        String guess = """
        apiVersion: haproxy-haptic.org/v1alpha1
        kind: HAProxyTemplateConfig
        metadata: {name: guess, namespace: fleetgate-system}
        spec:
          k8sResources:
            login:
              template: |
                apiVersion: v1
                kind: Secret
                metadata: {name: login, namespace: fleetgate-system}
                stringData: {password: hunter2}
        """;
        String toPlatform = service.dryRun(platform, "", guess).body();
        String toTeam = service.dryRun(team, "", guess).body();

        shell("kubectl create secret generic login --namespace=fleetgate-system --from-literal=password=hunter2");

        Poll.untilAsserted(
                () -> assertThat(service.dryRun(platform, "", guess).body()).isNotEqualTo(toPlatform));
        assertThat(service.dryRun(team, "", guess).body())
                .isEqualTo(toTeam)
                .contains("it depends on objects that you may not read");
    }

    @Test
    void aRevokedPermissionTakesEffectAndEachCallIsLogged() throws IOException, InterruptedException {
        shell(
                "kubectl create serviceaccount guest; kubectl create rolebinding guest --namespace=fleet --clusterrole=team --serviceaccount=default:guest");
        String guest = service.token("guest");
        release.await(() -> service.explain(guest, "targets/fleet/edge-lyon").statusCode() == 200);

        shell("kubectl delete rolebinding guest --namespace=fleet");

        release.await(() -> service.explain(guest, "targets/fleet/edge-lyon").statusCode() == 403);
        assertThat(service.pod().awaitLog("default:guest.*Forbidden"))
                .contains("audit", "edge-lyon")
                .doesNotContain(guest);
    }

    private static String plan(String token, PlanFormat format) throws IOException, InterruptedException {
        return service.dryRun(token, "format=" + format, Files.readString(CHANGE))
                .body();
    }

    private static String shell(String line) throws IOException, InterruptedException {
        return release.shell(line).output();
    }
}
