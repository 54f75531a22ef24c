package io.fleetgate.cli.change;

import io.fleetgate.cluster.files.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies the files of one commit to a temporary directory. It uses an index of its own, so the user's checkout is not touched. */
final class GitRevision {

    private static final String LINK = "120000";
    private static final String SUBMODULE = "160000";

    /** A temporary index must not run hooks, start a daemon, or leave a shared index in the repository. */
    private static final List<String> GIT = List.of(
            "git",
            "--literal-pathspecs",
            "-c",
            "core.hooksPath=/dev/null",
            "-c",
            "core.fsmonitor=false",
            "-c",
            "core.splitIndex=false",
            "-c",
            "core.sparseCheckout=false");

    private final Workspace workspace;
    private final String ref;
    private final Path repository;
    private final Path index;
    private final Path tree;
    private final String commit;
    private final SortedSet<String> notes = new TreeSet<>();

    /** @throws InputException if the repository does not have the ref */
    GitRevision(Workspace workspace, Path repository, String ref) throws IOException {
        this.workspace = workspace;
        this.ref = ref;
        this.repository = repository;
        this.index = workspace.newDirectory().resolve("index");
        this.tree = workspace.newDirectory();
        this.commit = resolve();
        require(git("read-tree", commit));
        noteIfAhead();
    }

    /**
     * The top directory of the repository that holds a path. The path itself may have been deleted.
     *
     * @throws InputException if there is none
     */
    static Path repositoryOf(Path path, String ref, Workspace workspace) throws IOException {
        Path directory = existingDirectory(path);
        Optional<Workspace.Result> top =
                workspace.run(new ProcessBuilder("git", "rev-parse", "--show-toplevel").directory(directory.toFile()));
        if (top.isEmpty() || !top.get().succeeded()) {
            throw new InputException("--base " + ref + " is not a file or directory, and cannot be a git ref: "
                    + top.map(failed -> "git failed for " + path + ": " + failed.error())
                            .orElse("git is not installed"));
        }
        return Path.of(top.get().text()).toRealPath();
    }

    /** Whether the repository that holds a path has a branch or tag of this name. */
    static boolean hasRef(Path path, String name, Workspace workspace) throws IOException {
        return workspace
                .run(new ProcessBuilder("git", "show-ref", "--quiet", "--", "refs/heads/" + name, "refs/tags/" + name)
                        .directory(existingDirectory(path).toFile()))
                .filter(Workspace.Result::succeeded)
                .isPresent();
    }

    /** Copies what the commit has at a path of the work tree. The returned path does not exist if it has nothing there. */
    Path copy(Path path) throws IOException {
        List<String> entries = entries(path);
        if (entries.stream().anyMatch(entry -> entry.startsWith(LINK))) {
            return copyAll(path);
        }
        Path names = workspace.newDirectory().resolve("names");
        Files.writeString(
                names, entries.stream().map(entry -> nameIn(entry) + "\0").collect(Collectors.joining()));
        require(git("checkout-index", "--force", "--prefix=" + tree + "/", "-z", "--stdin")
                .redirectInput(names.toFile()));
        return tree.resolve(relative(path));
    }

    /**
     * Like {@link #copy}, but checks out the whole tree, for links and for overlays that refer to other directories.
     */
    Path copyAll(Path path) throws IOException {
        require(git("checkout-index", "--force", "--prefix=" + tree + "/", "--all"));
        return tree.resolve(relative(path));
    }

    /** Caveats about the copy, such as skipped submodules. */
    SortedSet<String> notes() {
        return notes;
    }

    private List<String> entries(Path path) throws IOException {
        List<String> entries = Stream.of(require(git("ls-files", "--stage", "-z", "--", "./" + relative(path)))
                        .text()
                        .split("\0"))
                .filter(entry -> !entry.isEmpty())
                .toList();
        entries.stream()
                .filter(entry -> entry.startsWith(SUBMODULE))
                .forEach(entry -> notes.add("The submodule " + nameIn(entry) + " is not read at " + ref
                        + ", so objects removed from it are not planned as deletions."));
        return entries;
    }

    private static String nameIn(String entry) {
        return entry.substring(entry.indexOf('\t') + 1);
    }

    private String resolve() throws IOException {
        Workspace.Result found = run(git("rev-parse", "--verify", "--quiet", "--end-of-options", ref + "^{commit}"));
        if (found.succeeded()) {
            return found.text();
        }
        boolean isShallow =
                run(git("rev-parse", "--is-shallow-repository")).text().equals("true");
        throw new InputException("--base " + ref + " is not a file, a directory or a commit in " + repository
                + (isShallow
                        ? ". The clone is shallow: fetch the commit, or clone with `fetch-depth: 0` (GitHub Actions) or `GIT_DEPTH: 0` (GitLab CI)"
                        : "; check the name, or run `git fetch`"));
    }

    private void noteIfAhead() throws IOException {
        Workspace.Result common = run(git("merge-base", commit, "HEAD"));
        if (common.succeeded() && !common.text().equals(commit)) {
            notes.add(ref
                    + " has commits that HEAD lacks, so the plan also reverts them. Rebase, or use --base \"$(git merge-base "
                    + ref + " HEAD)\".");
        }
    }

    private Path relative(Path path) throws IOException {
        Path directory = existingDirectory(path);
        return repository.relativize(directory.toRealPath().resolve(directory.relativize(absolute(path))));
    }

    private static Path existingDirectory(Path path) {
        Path directory = absolute(path);
        while (!Files.isDirectory(directory)) {
            directory = Objects.requireNonNull(directory.getParent(), "the root is a directory");
        }
        return directory;
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private ProcessBuilder git(String... arguments) {
        ProcessBuilder git = new ProcessBuilder(
                        Stream.concat(GIT.stream(), Stream.of(arguments)).toList())
                .directory(repository.toFile());
        git.environment().put("GIT_INDEX_FILE", index.toString());
        git.environment().put("GIT_LFS_SKIP_SMUDGE", "1");
        return git;
    }

    private Workspace.Result run(ProcessBuilder git) throws IOException {
        return workspace.run(git).orElseThrow(() -> new IOException("git cannot be started"));
    }

    private Workspace.Result require(ProcessBuilder git) throws IOException {
        Workspace.Result result = run(git);
        if (!result.succeeded()) {
            throw new IOException("git cannot read " + ref + ": " + result.error());
        }
        return result;
    }
}
