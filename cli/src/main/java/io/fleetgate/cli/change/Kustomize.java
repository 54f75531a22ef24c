package io.fleetgate.cli.change;

import io.fleetgate.cluster.files.InputException;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.core.input.InputFile;
import io.fleetgate.core.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Builds kustomizations with the {@code kustomize} on the PATH, or else with {@code kubectl kustomize}. */
record Kustomize(Workspace workspace) {

    /** The name of the kustomization file in a directory. */
    static Optional<String> fileIn(Path directory) {
        return InputReader.KUSTOMIZATIONS.stream()
                .filter(name -> Files.isRegularFile(directory.resolve(name)))
                .findFirst();
    }

    /**
     * The output of the build, or its failure, under the name of the kustomization file. The error output of kustomize is left out,
     * because it quotes the literals of secret generators.
     *
     * @param original what messages call the directory
     * @throws InputException if there is no kustomization, or no program to build it
     */
    InputFile build(Path directory, Path original) throws IOException {
        String name = original.resolve(fileIn(directory)
                        .orElseThrow(() -> new InputException(original
                                + (Files.exists(directory)
                                        ? " is not a directory with a kustomization.yaml; use -f for plain manifests"
                                        : " does not exist"))))
                .normalize()
                .toString();
        Workspace.Result result = run(directory.toAbsolutePath().toString());
        return result.succeeded()
                ? InputFile.Content.builtFrom(name, Files.readAllBytes(result.output()))
                : new InputFile.Failed(
                        name,
                        1,
                        Problem.invalid(
                                "",
                                "kustomize failed with exit code " + result.exitCode(),
                                "run `kubectl kustomize " + original + "` to see why"));
    }

    private Workspace.Result run(String directory) throws IOException {
        Optional<Workspace.Result> standalone = workspace.run(new ProcessBuilder("kustomize", "build", directory));
        if (standalone.isPresent()) {
            return standalone.get();
        }
        return workspace
                .run(new ProcessBuilder("kubectl", "kustomize", directory))
                .orElseThrow(
                        () -> new InputException("-k needs kustomize or kubectl on the PATH; install one of them"));
    }
}
