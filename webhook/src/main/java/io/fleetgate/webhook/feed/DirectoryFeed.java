package io.fleetgate.webhook.feed;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.cluster.files.InputException;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.dryrun.input.Finding;
import io.fleetgate.dryrun.input.InputSet;
import io.fleetgate.dryrun.plan.PlannedKinds;
import io.fleetgate.webhook.http.StartException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The fleet from a directory of YAML files, read once.
 *
 * @param objects the objects with their source locations, in file order
 * @param skipped the files and documents that were skipped
 */
public record DirectoryFeed(Snapshot snapshot, List<FiledObject> objects, List<String> skipped) implements Feed {

    /**
     * Reads a directory.
     *
     * @throws StartException if the directory or a file cannot be read; lists every problem with its file and line
     */
    public static DirectoryFeed read(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new StartException("cannot read the fleet in " + folder + ": "
                    + (Files.exists(folder)
                            ? "the path is a file; give the directory that contains it"
                            : "the folder does not exist"));
        }
        InputSet files;
        try {
            files = InputSet.of(InputReader.read(List.of(folder), InputStream.nullInputStream()), "default");
        } catch (InputException e) {
            throw new StartException("cannot read the fleet in " + folder + ": " + e.getMessage());
        }
        List<Finding> errors = files.findingsAsStored();
        if (!errors.isEmpty()) {
            throw new StartException(errors.stream()
                    .map(error -> error.file() + ":" + error.line() + ": "
                            + error.problem().sentence())
                    .collect(Collectors.joining("\n  ", "cannot read the fleet in " + folder + ":\n  ", "")));
        }
        List<FiledObject> objects = files.documents().stream()
                .map(each -> new FiledObject(
                        FleetgateKinds.CATALOG.read(each.document().json()), each))
                .toList();
        return new DirectoryFeed(
                PlannedKinds.snapshotOf(objects.stream()
                        .<FleetObject<?>>map(FiledObject::object)
                        .toList()),
                objects,
                files.notes());
    }

    @Override
    public List<String> missing() {
        return List.of();
    }
}
