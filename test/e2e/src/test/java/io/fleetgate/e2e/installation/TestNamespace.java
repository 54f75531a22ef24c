package io.fleetgate.e2e.installation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The namespace of one test. It is the default namespace for kubectl and manifests. */
public record TestNamespace(ControlPlane controlPlane, String name) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A manifest that the webhook always denies. */
    static final String DENIED = """
            apiVersion: solar.opendefense.cloud/v1alpha1
            kind: Release
            metadata: {name: never-stored}
            spec: {}
            """;

    /** Runs kubectl as administrator, without checking the exit code. */
    public Completed kubectl(String... arguments) throws IOException, InterruptedException {
        return controlPlane.kubectl(here(arguments));
    }

    /** Runs kubectl as administrator with standard input. */
    public Completed kubectlWithInput(String input, String... arguments) throws IOException, InterruptedException {
        return controlPlane.kubectlWithInput(input, here(arguments));
    }

    /** Applies manifests with strict validation, without checking the exit code. */
    public Completed apply(String manifests, String... options) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("apply", "--validate=strict", "-f", "-"));
        arguments.addAll(List.of(options));
        return controlPlane.kubectlWithInput(manifests, here(arguments.toArray(String[]::new)));
    }

    /** Applies manifests, all of which must be accepted. */
    public void store(String manifests) throws IOException, InterruptedException {
        apply(manifests).output();
    }

    /** Starts a webhook, registers it for this namespace only, and waits until the API server calls it. */
    public FleetgateProcess startWebhook() throws IOException, InterruptedException {
        var webhook = FleetgateProcess.start(
                controlPlane, FleetgateProcess.WEBHOOK, "webhook", "--store=cluster", "--management-listen=off");
        controlPlane.apply(
                ShippedWebhookConfig.shipped().onlyIn(name).calling(webhook).manifest());
        awaitAdmission();
        return webhook;
    }

    /** The API server activates a webhook configuration shortly after it is stored. */
    void awaitAdmission() throws IOException, InterruptedException {
        Poll.untilAsserted(
                () -> assertThat(apply(DENIED, "--dry-run=server").stderr()).contains("denied the request"));
    }

    /** An object as it is stored, such as {@code release/kyverno}. */
    public JsonNode read(String object) throws IOException, InterruptedException {
        return JSON.readTree(kubectl("get", object, "-o", "json").output());
    }

    private String[] here(String... arguments) {
        var line = new ArrayList<>(List.of("--namespace", name));
        line.addAll(List.of(arguments));
        return line.toArray(String[]::new);
    }
}
