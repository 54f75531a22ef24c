package io.fleetgate.cli.input;

import io.fleetgate.document.Limits;
import io.fleetgate.dryrun.RefusedException;
import io.fleetgate.dryrun.SourceMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Files as one stream, byte for byte, in which each says its name. */
public final class JoinedFiles {
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private final ByteArrayOutputStream stream = new ByteArrayOutputStream();

    private JoinedFiles() {}

    /**
     * Standard input first, which has no name; then each file once.
     *
     * @throws InputException for a file that cannot be read
     */
    public static byte[] of(List<Path> paths, InputStream standardInput) {
        JoinedFiles joined = new JoinedFiles();
        Set<Path> seen = new HashSet<>();
        try {
            if (paths.contains(InputReader.STANDARD_INPUT)) {
                joined.add(standardInput);
            }
            for (Path path : paths.stream()
                    .filter(path -> !path.equals(InputReader.STANDARD_INPUT))
                    .toList()) {
                for (Path file : DocumentFiles.below(path)) {
                    if (seen.add(Files.isRegularFile(file) ? file.toRealPath() : file)) {
                        joined.add(file);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            throw new InputException(e.getFile() + " does not exist");
        } catch (IOException e) {
            throw new InputException("cannot be read: " + e.getMessage());
        }
        return joined.stream.toByteArray();
    }

    private void add(Path file) throws IOException {
        stream.writeBytes(SourceMap.header(file.normalize().toString()).getBytes(StandardCharsets.UTF_8));
        try (InputStream content = Files.newInputStream(file)) {
            add(content);
        }
    }

    private void add(InputStream content) throws IOException {
        byte[] bytes = content.readNBytes(Limits.DEFAULT.bytes() + 1);
        int start = Arrays.equals(Arrays.copyOf(bytes, BYTE_ORDER_MARK.length), BYTE_ORDER_MARK)
                ? BYTE_ORDER_MARK.length
                : 0;
        stream.write(bytes, start, bytes.length - start);
        if (bytes.length > 0 && bytes[bytes.length - 1] != '\n') {
            stream.write('\n');
        }
        if (stream.size() > Limits.DEFAULT.bytes()) {
            throw RefusedException.documents(
                    "the documents have more than " + Limits.DEFAULT.bytes() + " bytes; plan fewer at a time");
        }
    }
}
