package io.fleetgate.cli.change;

import io.fleetgate.cluster.files.InputException;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.dryrun.input.InputSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the files of a change, before and after it.
 *
 * @param paths of {@code -f}
 * @param kustomizations of {@code -k}
 * @param namespace for objects that do not specify one
 */
public record ChangeReader(List<Path> paths, List<Path> kustomizations, String namespace, Workspace workspace) {

    /** Reads the files without a base. Every path must exist. */
    public FileChange read(InputStream standardInput) throws IOException {
        return new FileChange(head(standardInput, Set.of()), Optional.empty(), List.of());
    }

    /**
     * The files and their base. A path that the change deletes need not exist.
     *
     * @param base a file, a directory or a git ref
     * @throws InputException if it is none of them
     */
    public FileChange read(InputStream standardInput, String base) throws IOException {
        if (base.isBlank()) {
            throw new InputException("--base is empty; give a git ref, a directory or a file");
        }
        Set<Path> deleted = all().filter(path -> !path.equals(InputReader.STANDARD_INPUT))
                .filter(path -> !Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> notes = new ArrayList<>();
        deleted.forEach(path -> notes.add(path + " does not exist, so it counts as deleted."));
        InputSet before = Files.exists(Path.of(base)) ? fromPath(base) : fromGit(base, deleted, notes);
        return new FileChange(head(standardInput, deleted), Optional.of(before), notes);
    }

    private InputSet head(InputStream standardInput, Set<Path> deleted) throws IOException {
        InputReader reader = new InputReader(standardInput);
        paths.stream().filter(path -> !deleted.contains(path)).forEach(reader::add);
        for (Path directory : kustomizations) {
            if (!deleted.contains(directory)) {
                reader.add(new Kustomize(workspace).build(directory, directory));
            }
        }
        return InputSet.of(reader.collected(), namespace);
    }

    private InputSet fromPath(String base) throws IOException {
        Path path = Path.of(base);
        if (!path.isAbsolute() && GitRevision.hasRef(all().findFirst().orElse(path), base, workspace)) {
            throw new InputException("--base " + base + " is both a path and a git ref; write ./" + base
                    + " for the path, or " + base + "~0 for the ref");
        }
        InputReader reader = new InputReader(InputStream.nullInputStream());
        if (kustomizations.isEmpty()) {
            reader.add(path);
        } else {
            addBuilt(reader, path, path);
        }
        return InputSet.of(reader.collected(), namespace);
    }

    private InputSet fromGit(String ref, Set<Path> deleted, List<String> notes) throws IOException {
        if (paths.contains(InputReader.STANDARD_INPUT)) {
            throw new InputException(
                    "--base " + ref
                            + " is not a file or directory, and standard input has no git history; give the old output as a file");
        }
        InputReader reader = new InputReader(InputStream.nullInputStream());
        Map<Path, GitRevision> revisions = new TreeMap<>();
        for (Path path : all().toList()) {
            Path repository = GitRevision.repositoryOf(path, ref, workspace);
            GitRevision revision = revisions.get(repository);
            if (revision == null) {
                revision = new GitRevision(workspace, repository, ref);
                revisions.put(repository, revision);
            }
            boolean isBuilt = kustomizations.contains(path);
            Path copy = isBuilt ? revision.copyAll(path) : revision.copy(path);
            if (Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                if (isBuilt) {
                    addBuilt(reader, copy, path);
                } else {
                    reader.add(copy, path);
                }
            } else if (deleted.contains(path)) {
                throw new InputException(path + " does not exist in the working tree or at " + ref);
            } else {
                notes.add(path + " does not exist at " + ref + ", so it counts as new.");
            }
        }
        revisions.values().forEach(revision -> notes.addAll(revision.notes()));
        return InputSet.of(reader.collected(), namespace);
    }

    /** A base without a kustomization is read as it is: it is built output, or the change introduces kustomize. */
    private void addBuilt(InputReader reader, Path path, Path original) throws IOException {
        if (Kustomize.fileIn(path).isPresent()) {
            reader.add(new Kustomize(workspace).build(path, original));
        } else {
            reader.add(path, original);
        }
    }

    private Stream<Path> all() {
        return Stream.concat(paths.stream(), kustomizations.stream());
    }
}
