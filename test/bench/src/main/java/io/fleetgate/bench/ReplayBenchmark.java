package io.fleetgate.bench;

import io.fleetgate.bench.dryrun.StoredAddOnFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The start time and memory of both processes over the standard fleet and over ten times its targets, replayed from files. */
public final class ReplayBenchmark {
    private static final int TARGETS = 1_000;

    private final BenchConfig config;
    private final Path folder;

    private record Start(double seconds, double peakMib) {}

    private ReplayBenchmark(BenchConfig config, Path folder) {
        this.config = config;
        this.folder = folder;
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("fleetgate-bench");
        ReplayBenchmark benchmark = new ReplayBenchmark(BenchConfig.from(arguments), folder);
        Map<String, Start> small = benchmark.measure(TARGETS, "512m");
        Map<String, Start> large = benchmark.measure(10 * TARGETS, "2g");
        small.forEach((program, start) -> compare(program, start, Objects.requireNonNull(large.get(program))));
        Folders.delete(folder); // kept when the run fails: the logs are in it
    }

    private static void compare(String program, Start small, Start large) {
        Stream.of(
                        new Goal(
                                program + ": memory at 10,000 targets",
                                large.peakMib(),
                                Goal.Bound.AT_MOST,
                                2048,
                                "MiB"),
                        new Goal(
                                program + ": memory at 10 × the targets",
                                large.peakMib() / small.peakMib(),
                                Goal.Bound.AT_MOST,
                                12,
                                "×"),
                        new Goal(
                                program + ": start at 10 × the targets",
                                large.seconds() / small.seconds(),
                                Goal.Bound.AT_MOST,
                                12,
                                "×"))
                .forEach(goal -> System.out.println(goal.line()));
    }

    private Map<String, Start> measure(int targets, String memoryLimit) throws IOException {
        Path lists = folder.resolve("fleet-" + targets);
        new StoredAddOnFleet(lists, targets).write();
        try (ServerProcess server = ServerProcess.start(
                List.of(config.program("cluster").toString(), "--folder=" + lists), folder.resolve("cluster.log"))) {
            writeKubeconfig(server.url());
            System.out.printf(Locale.ROOT, "%,d targets, with a memory limit of %s:%n", targets, memoryLimit);
            return new TreeMap<>(Map.of(
                    "webhook", start("webhook", memoryLimit, "--management-listen=off"),
                    // The replayed API server takes no writes.
                    "operator", start("operator", memoryLimit, "--leader-elect=false", "--namespaces=none")));
        }
    }

    private void writeKubeconfig(String server) throws IOException {
        Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: replay, cluster: {server: "%s"}}]
                users: [{name: nobody, user: {}}]
                contexts: [{name: replay, context: {cluster: replay, user: nobody}}]
                current-context: replay
                """.formatted(server));
    }

    private Start start(String program, String memoryLimit, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "FLEETGATE_JAVA_FLAGS=-XX:MaxRAM=" + memoryLimit,
                config.webhook().resolveSibling("fleetgate-" + program).toString(),
                "--kubeconfig=" + folder.resolve("kubeconfig"),
                "--listen=127.0.0.1:0",
                "--cert-dir=" + folder.resolve("certificates")));
        command.addAll(List.of(flags));
        Path log = folder.resolve(program + ".log");
        try (ServerProcess process = ServerProcess.start(command, log)) {
            if (Files.readString(log).contains("does not fit into memory")) {
                throw new IOException("the fleet does not fit into the " + program + ", see " + log);
            }
            Start start = new Start(process.startup().toMillis() / 1e3, process.peakMib());
            System.out.printf(
                    Locale.ROOT, "  %-8s ready after %5.1f s, %,5.0f MiB%n", program, start.seconds(), start.peakMib());
            return start;
        }
    }
}
