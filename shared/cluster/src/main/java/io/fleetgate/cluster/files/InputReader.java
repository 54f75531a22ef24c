package io.fleetgate.cluster.files;

import io.fleetgate.core.document.Limits;
import io.fleetgate.core.input.InputFile;
import io.fleetgate.core.input.InputFiles;
import io.fleetgate.core.input.SkipReason;
import io.fleetgate.core.input.Skipped;
import io.fleetgate.core.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Collects files, directories, pipes and standard input into one set. No file is read twice. */
public final class InputReader {

    /** Stands for standard input where a file could be named. */
    public static final Path STANDARD_INPUT = Path.of(InputFile.STANDARD_INPUT);

    /** The names under which kustomize looks for a kustomization. */
    public static final List<String> KUSTOMIZATIONS =
            List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    static final String CHART = "Chart.yaml";

    private static final int MAX_BYTES = Limits.OWN_FILES.bytes();

    private final InputStream standardInput;
    private final List<InputFile> files = new ArrayList<>();
    private final List<Skipped> skipped = new ArrayList<>();
    private final Set<Path> seen = new HashSet<>();

    public InputReader(InputStream standardInput) {
        this.standardInput = standardInput;
    }

    /**
     * Reads paths.
     *
     * @throws InputException if a path does not exist, or a file is too long
     */
    public static InputFiles read(List<Path> paths, InputStream standardInput) {
        InputReader reader = new InputReader(standardInput);
        paths.forEach(reader::add);
        return reader.collected();
    }

    /**
     * Adds a file, whatever its extension, or the manifests below a directory.
     *
     * @throws InputException if the path does not exist, or a file is too long
     */
    public void add(Path path) {
        add(path, path);
    }

    /** Adds a copy of a path. Messages show the original path. */
    public void add(Path path, Path original) {
        Function<Path, String> names = file -> {
            String name = original.resolve(path.relativize(file)).normalize().toString();
            return name.isEmpty() ? "." : name;
        };
        if (path.equals(STANDARD_INPUT)) {
            read(path, InputFile.STANDARD_INPUT, InputFile.Content::of);
        } else if (Files.isDirectory(path)) {
            DirectoryScan.below(path, (reason, entry) -> skipped.add(new Skipped(reason, names.apply(entry))))
                    .forEach(file -> read(file, names.apply(file), InputFile.Content::foundAs));
        } else if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new InputException(original + " does not exist");
        } else if (!Files.isReadable(path)) {
            throw new InputException(original + " cannot be read");
        } else if (KUSTOMIZATIONS.stream().anyMatch(path::endsWith)) {
            skipped.add(new Skipped(SkipReason.KUSTOMIZATION, names.apply(path)));
        } else if (path.endsWith(CHART)) {
            skipped.add(new Skipped(SkipReason.CHART, names.apply(path)));
        } else {
            read(path, names.apply(path), InputFile.Content::of);
        }
    }

    /** Adds content that comes from elsewhere, such as the output of a tool. */
    public void add(InputFile file) {
        files.add(file);
    }

    /** The files so far. */
    public InputFiles collected() {
        return new InputFiles(List.copyOf(files), List.copyOf(skipped));
    }

    private void read(Path file, String name, BiFunction<String, byte[], InputFile> content) {
        if (!seen.add(DirectoryScan.realPath(file))) {
            return;
        }
        try {
            byte[] bytes = bytes(file);
            if (bytes.length > MAX_BYTES) {
                throw new InputException(name + " is longer than " + (MAX_BYTES >> 20) + " MiB; split it");
            }
            files.add(content.apply(name, bytes));
        } catch (AccessDeniedException e) {
            fail(name, "permission denied", "make it readable");
        } catch (NoSuchFileException e) {
            fail(name, "it is a link to a file that does not exist", "correct or remove the link");
        } catch (IOException e) {
            fail(name, String.valueOf(e.getMessage()), "check the file");
        }
    }

    private byte[] bytes(Path file) throws IOException {

        if (file.equals(STANDARD_INPUT)) {
            return standardInput.readNBytes(MAX_BYTES + 1);
        }
        try (InputStream content = Files.newInputStream(file)) {
            return content.readNBytes(MAX_BYTES + 1);
        }
    }

    private void fail(String name, String cause, String fix) {
        files.add(new InputFile.Failed(name, 1, Problem.invalid("", "cannot be read: " + cause, fix)));
    }
}
