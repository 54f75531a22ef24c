package io.fleetgate.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A credential plugin, which is run as kubectl runs it. It shares the standard error of this process. Errors never
 * quote its arguments or its output.
 *
 * @param kubeconfig the file that a relative command is resolved against
 */
record ExecPlugin(ExecConfig exec, Path kubeconfig) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String GROUP = "client.authentication.k8s.io";

    /**
     * Runs the plugin and returns the status of its ExecCredential: a token, a certificate with its key, or both.
     *
     * @param caFile the absolute path of the cluster's certificate-authority
     */
    JsonNode run(Cluster cluster, @Nullable String caFile) {
        if (!Kubeconfig.isSet(exec.getCommand())) {
            throw new KubeconfigException("exec.command is missing; name the plugin");
        }
        if (!(GROUP + "/v1").equals(exec.getApiVersion()) && !(GROUP + "/v1beta1").equals(exec.getApiVersion())) {
            throw new KubeconfigException("exec.apiVersion is not supported; use " + GROUP + "/v1 or v1beta1");
        }
        try {
            boolean isInteractive = isInteractive();
            ObjectNode request =
                    JSON.createObjectNode().put("kind", "ExecCredential").put("apiVersion", exec.getApiVersion());
            ObjectNode spec = request.putObject("spec").put("interactive", isInteractive);
            if (Objects.equals(exec.getProvideClusterInfo(), true)) {
                spec.set("cluster", describe(cluster, caFile));
            }
            return status(output(command(request).redirectInput(isInteractive ? Redirect.INHERIT : Redirect.PIPE)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("was interrupted");
        }
    }

    private boolean isInteractive() throws InterruptedException {
        String mode = Objects.requireNonNullElse(exec.getInteractiveMode(), "");
        boolean isInteractive = !mode.equals("Never") && hasTerminal();
        if (mode.equals("Always") && !isInteractive) {
            throw new KubeconfigException(
                    "exec.interactiveMode is Always, but standard input is not a terminal; run the command in a terminal");
        }
        return isInteractive;
    }

    /** Java cannot test whether standard input alone is a terminal. */
    private static boolean hasTerminal() throws InterruptedException {
        try {
            return new ProcessBuilder("/bin/sh", "-c", "test -t 0")
                            .inheritIO()
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException noShell) {
            return false;
        }
    }

    private static ObjectNode describe(Cluster cluster, @Nullable String caFile) {
        ObjectNode described = JSON.valueToTree(cluster);
        for (JsonNode extension : described.path("extensions")) {
            if (extension.path("name").asText().equals(GROUP + "/exec")) {
                described.set("config", extension.get("extension"));
            }
        }
        if (Kubeconfig.isSet(cluster.getCertificateAuthority()) && caFile != null) {
            try {
                described.put("certificate-authority-data", Files.readAllBytes(Path.of(caFile)));
            } catch (IOException e) {
                throw new KubeconfigException("certificate-authority cannot be read; check " + caFile);
            }
        }
        return described.remove(List.of("extensions", "certificate-authority"));
    }

    private ProcessBuilder command(ObjectNode request) {
        String program = exec.getCommand();
        List<String> words = new ArrayList<>();
        words.add(program.contains("/") ? kubeconfig.resolveSibling(program).toString() : program);
        Kubeconfig.each(exec.getArgs()).forEach(words::add);
        ProcessBuilder command = new ProcessBuilder(words).redirectError(Redirect.INHERIT);
        Kubeconfig.each(exec.getEnv()).forEach(variable -> {
            if (!Kubeconfig.isSet(variable.getName())) {
                throw new KubeconfigException("exec.env has a variable without a name; add the name");
            }
            command.environment().put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), ""));
        });
        command.environment().put("KUBERNETES_EXEC_INFO", request.toString());
        return command;
    }

    private byte[] output(ProcessBuilder command) throws InterruptedException {
        Process process;
        try {
            process = command.start();
        } catch (IOException e) {
            String hint = Kubeconfig.isSet(exec.getInstallHint())
                    ? "\n" + exec.getInstallHint().strip()
                    : "";
            throw failure("was not found or is not executable; install it" + hint);
        }
        try (InputStream out = process.getInputStream()) {
            process.getOutputStream().close();
            byte[] output = out.readAllBytes();
            if (process.waitFor() != 0) {
                throw failure("failed with exit code " + process.exitValue() + "; see its message on standard error");
            }
            return output;
        } catch (IOException e) {
            throw failure("returned output that could not be read completely");
        } finally {
            process.destroy();
        }
    }

    private JsonNode status(byte[] output) {
        JsonNode credential;
        try {
            credential = JSON.readTree(output);
        } catch (IOException e) {
            throw failure("did not print JSON; it must print only an ExecCredential on standard output");
        }
        if (!credential.path("apiVersion").asText().equals(exec.getApiVersion())) {
            throw failure("did not return an ExecCredential of " + exec.getApiVersion() + "; correct exec.apiVersion");
        }
        JsonNode status = credential.path("status");
        boolean hasCertificate =
                !status.path("clientCertificateData").asText("").isEmpty();
        boolean hasKey = !status.path("clientKeyData").asText("").isEmpty();
        if (hasCertificate != hasKey
                || (!hasKey && status.path("token").asText("").isEmpty())) {
            throw failure("must return status.token, or both status.clientCertificateData and status.clientKeyData");
        }
        return status;
    }

    private KubeconfigException failure(String what) {
        return new KubeconfigException("exec.command " + exec.getCommand() + " " + what);
    }
}
