package io.fleetgate.webhook.feed;

import io.fleetgate.object.FleetObject;
import io.fleetgate.plan.PlannedKinds;
import io.fleetgate.store.Snapshot;
import io.fleetgate.webhook.http.StartException;
import java.nio.file.Path;
import java.util.List;

/** The fleet as a folder of YAML files has it, read once. */
public final class DirectoryFeed implements Feed {
    private final Snapshot snapshot;
    private final List<FiledObject> objects;

    private DirectoryFeed(Snapshot snapshot, List<FiledObject> objects) {
        this.snapshot = snapshot;
        this.objects = objects;
    }

    /**
     * Reads a folder.
     *
     * @throws StartException when the folder or a file in it cannot be read; says everything that is wrong, with file and line
     */
    public static DirectoryFeed read(Path folder) {
        FolderReader reader = new FolderReader(PlannedKinds.ALL);
        List<FiledObject> objects = reader.read(folder);
        if (!reader.problems().isEmpty()) {
            throw new StartException(
                    "cannot read the fleet in " + folder + ":\n  " + String.join("\n  ", reader.problems()));
        }
        return new DirectoryFeed(
                PlannedKinds.snapshotOf(objects.stream()
                        .<FleetObject<?>>map(FiledObject::object)
                        .toList()),
                objects);
    }

    /** The objects with the places where they are written, in the order of the files. */
    public List<FiledObject> objects() {
        return objects;
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public List<String> missing() {
        return List.of();
    }

    @Override
    public void awaitComplete() {
        // Reading was the condition for there being a feed.
    }

    @Override
    public void close() {
        // Nothing is open: the files were read to their end.
    }
}
