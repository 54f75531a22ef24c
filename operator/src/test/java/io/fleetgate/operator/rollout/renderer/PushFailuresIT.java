package io.fleetgate.operator.rollout.renderer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.operator.RunningControllers;
import io.fleetgate.operator.oci.FakeRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class PushFailuresIT {

    private static final String BOOTSTRAP = "fleet/bootstrap-berlin:v0.0.0";

    @AutoClose
    private final Delivery delivery = new Delivery(Duration.ZERO);

    private final FakeRegistry registry = delivery.registry;

    PushFailuresIT() throws IOException {}

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "401, AuthFailed, check that the credentials in the Registry's Secret are valid and have push permission",
        "403, AuthFailed, returned HTTP 403 when pushing fleet/fleet/release-shop",
        "404, RegistryUnavailable, create the repository or its project",
        "429, RegistryUnavailable, raise its rate limit",
        "503, RegistryUnavailable, check the registry's health",
        "307, RegistryUnavailable, correct spec.hostname or spec.plainHTTP",
        "200, RegistryUnavailable, returned HTTP 200 when pushing"
    })
    void aRefusedPushIsExplainedOnTaskAndTargetAndRecovers(int status, String reason, String advice) throws Exception {
        registry.script("POST", status);

        delivery.begin(delivery.site() + Delivery.addOn("shop"));

        assertThat(delivery.awaitReason(SolarKinds.RENDER_TASK, reason))
                .contains(advice)
                .doesNotContain(FakeRegistry.PASSWORD);
        RunningControllers.await(
                "the Target repeats it",
                () -> delivery.fleet().list(SolarKinds.TARGET).toString().contains(advice));
        registry.unscript("POST");
        delivery.awaitTag(BOOTSTRAP);
    }

    @Test
    void aMissingSecretIsNamedAndPickedUpOnceItExists() throws Exception {
        registry.letIn(FakeRegistry.Guard.BASIC);
        delivery.begin(Delivery.registry("main", registry.host())
                + Delivery.target("berlin", "main")
                + Delivery.addOn("shop"));
        assertThat(delivery.awaitReason(SolarKinds.RENDER_TASK, "AuthFailed"))
                .startsWith("Secret fleet/push does not exist");
        assertThat(registry.requests()).isEmpty();

        delivery.fleet().load(Delivery.secret(FakeRegistry.PASSWORD));

        delivery.awaitTag(BOOTSTRAP);
    }

    @Test
    void aRateLimitedRegistryIsNotAskedForEachChart() throws Exception {
        registry.script("HEAD", exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "120");
            FakeRegistry.answer(exchange, 429, "");
        });

        delivery.begin(delivery.site() + addOns(20));

        RunningControllers.await(
                "every task says so",
                () -> delivery.messages(SolarKinds.RENDER_TASK, "RegistryUnavailable")
                                .size()
                        == 20);
        assertThat(registry.requests()).hasSizeLessThanOrEqualTo(Renderer.PER_REGISTRY);
    }

    @Test
    void aRegistryThatNeverAnswersDelaysNoOther() throws Exception {
        try (FakeRegistry dead = new FakeRegistry()) {
            dead.hold("HEAD");
            delivery.begin(Delivery.secret(FakeRegistry.PASSWORD)
                    + Delivery.registry("dead", dead.host())
                    + Delivery.target("oslo", "dead")
                    + addOns(10));
            RunningControllers.await("the dead one is asked", () -> dead.asked("HEAD") == Renderer.PER_REGISTRY);

            delivery.fleet().create(Delivery.registry("main", registry.host()) + Delivery.target("berlin", "main"));

            RunningControllers.await("the other has a bootstrap", () -> registry.has(BOOTSTRAP));
            assertThat(dead.asked("HEAD")).isEqualTo(Renderer.PER_REGISTRY);
        }
    }

    @Test
    void aRegistryThatHidesMissingTagsIsPushedTo() throws Exception {
        registry.script("HEAD", 403);

        delivery.begin(delivery.site() + Delivery.addOn("shop"));

        delivery.awaitTag(BOOTSTRAP);
        assertThat(registry.tags()).contains(Delivery.SHOP);
    }

    @Test
    void aTokenWithoutPermissionForOneRepositoryBlocksNoOther() throws Exception {
        registry.letIn(FakeRegistry.Guard.TOKEN);
        registry.intercept((exchange, next) -> {
            if (exchange.getRequestURI().getPath().contains("release-app0/blobs")) {
                FakeRegistry.answer(exchange, 401, "");
            } else {
                next.answer(exchange);
            }
        });

        delivery.begin(delivery.site() + addOns(10));

        assertThat(delivery.awaitReason(SolarKinds.RENDER_TASK, "AuthFailed"))
                .contains("when pushing fleet/fleet/release-app0");
        RunningControllers.await("the others are pushed", () -> registry.tags().size() == 9);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 500})
    void aTagListThatCannotBeReadDoesNotCountAsEmpty(int status) throws Exception {
        registry.script("GET", status);

        delivery.begin(delivery.site() + Delivery.addOn("shop"));

        assertThat(delivery.awaitReason(SolarKinds.RENDER_TASK, "RegistryUnavailable"))
                .contains("listing the tags");
        assertThat(registry.tags()).containsExactly(Delivery.SHOP);
    }

    @Test
    void anUploadAtAnotherOriginGetsNoCredentials() throws Exception {
        try (FakeRegistry storage = new FakeRegistry()) {
            List<Boolean> hadLogin = new CopyOnWriteArrayList<>();
            storage.intercept((exchange, next) -> {
                hadLogin.add(exchange.getRequestHeaders().containsKey("Authorization"));
                next.answer(exchange);
            });
            storage.letIn(FakeRegistry.Guard.BASIC);
            registry.letIn(FakeRegistry.Guard.BASIC);
            registry.uploadAt("http://" + storage.host() + "/v2/x/blobs/uploads/upload?state=1");

            delivery.begin(delivery.site() + Delivery.addOn("shop"));

            delivery.awaitReason(SolarKinds.RENDER_TASK, "AuthFailed");
            assertThat(hadLogin).containsOnly(false);
        }
    }

    private static String addOns(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> Delivery.addOn("app" + n))
                .collect(Collectors.joining());
    }
}
