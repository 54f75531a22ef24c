package io.fleetgate.cli.config;

import io.fleetgate.cluster.files.InputException;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.core.input.InputFile;
import io.fleetgate.templates.schema.ApiDocument;
import io.fleetgate.templates.schema.PublishedKinds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** Reads saved OpenAPI documents. */
public final class ApiFiles {
    private ApiFiles() {}

    /**
     * Reads files, and directories recursively.
     *
     * @throws InputException if a file is missing, is unreadable or describes no kind
     */
    public static List<PublishedKinds> read(List<Path> paths) {
        InputReader reader = new InputReader(InputStream.nullInputStream());
        paths.forEach(reader::add);
        return reader.collected().files().stream().map(ApiFiles::read).toList();
    }

    private static PublishedKinds read(InputFile file) {
        return switch (file) {
            case InputFile.Content content -> read(content.name(), content.bytes());
            case InputFile.Failed failed ->
                throw new InputException(failed.name() + " " + failed.problem().sentence());
        };
    }

    private static PublishedKinds read(String file, byte[] content) {
        try {
            PublishedKinds kinds = ApiDocument.read(new ByteArrayInputStream(content));
            if (kinds.isEmpty()) {
                throw new InputException(
                        file
                                + " contains no schemas; use the output of a command such as kubectl get --raw /openapi/v3/apis/apps/v1");
            }
            return kinds;
        } catch (IOException e) {
            throw new InputException(file + " is invalid or oversized JSON");
        }
    }
}
