package io.fleetgate.templates.config.manifest;

import io.fleetgate.core.document.Chunk;
import io.fleetgate.core.document.DocumentProblem;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.EntryKind;
import io.fleetgate.templates.config.rendering.RenderedConfig;
import io.fleetgate.templates.config.rendering.RenderedText;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.memory.LoopTexts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the objects of a rendering and rejects duplicates. */
public final class ManifestReader {
    private static final long MEBI = 1 << 20;
    private static final int MAX_DOCUMENTS = 10_000;

    /** 10,000 objects of 40 values. With YAML aliases, a text a thousandth of that size can expand to as many. */
    private static final int MAX_VALUES = 400_000;

    /** The same as the memory limit for rendering them. */
    private static final long MAX_BYTES = RenderLimits.DEFAULT.bytes();

    /** Parsing stops after this many errors. */
    private static final int MAX_ERRORS = 1000;

    /** Maximum bytes cached for the next rendering. */
    private static final int MAX_CACHED_BYTES = 6 << 20;

    private static final Problem INVALID_NAME =
            Problem.invalid("metadata.name", "is not a valid object name", "use a name without '/' and '%'");

    private final Map<String, ParsedManifest> cache;
    private final Map<String, ParsedManifest> parsedDocuments = new HashMap<>();
    private final Map<Identity, Origin> origins = new HashMap<>();
    private final List<Manifest> objects = new ArrayList<>();
    private final List<Manifest> fresh = new ArrayList<>();
    private final List<ManifestError> errors = new ArrayList<>();
    private final Deadline deadline;
    private long values;
    private long bytes;
    private long cachedBytes;
    private boolean isFull;

    private record Identity(GroupKind groupKind, ObjectKey key) {}

    private ManifestReader(Map<String, ParsedManifest> cache, Deadline deadline) {
        this.cache = cache;
        this.deadline = deadline;
    }

    /**
     * Parses the rendered objects.
     *
     * @param previous an earlier rendering of the same config, used to skip unchanged documents; does not affect the
     *     result
     * @throws io.fleetgate.core.store.UndecidableException if the deadline passes
     */
    public static Manifests read(RenderedConfig rendered, Manifests previous, Deadline deadline) {
        ManifestReader reader = new ManifestReader(previous.parsedDocuments(), deadline);
        rendered.texts(EntryKind.OBJECTS).forEach(reader::read);
        return new Manifests(
                reader.objects,
                reader.errors,
                reader.parsedDocuments,
                LoopTexts.NONE,
                previous.schemaCache().beside(reader.fresh));
    }

    private void read(RenderedText text) {
        int document = 0;
        for (Chunk chunk : (Iterable<Chunk>) Documents.chunks(text.text())::iterator) {
            deadline.check();
            if (isFull || errors.size() >= MAX_ERRORS) {
                return;
            }
            document++;
            String key = chunk.afterSeparator().strip() + "\n" + chunk.text();
            int before = objects.size();
            accept(new Origin(text.entry(), document, chunk.line()), parsed(chunk, key));
            if (!cache.containsKey(key)) {
                fresh.addAll(objects.subList(before, objects.size()));
            }
        }
    }

    private ParsedManifest parsed(Chunk chunk, String text) {
        @Nullable ParsedManifest earlier = cache.get(text);
        ParsedManifest parsed = earlier == null ? ParsedManifest.of(chunk, deadline) : earlier;
        long size = Manifests.bytes(text, parsed);
        if (cachedBytes + size <= MAX_CACHED_BYTES && parsedDocuments.put(text, parsed) == null) {
            cachedBytes += size;
        }
        return parsed;
    }

    private void accept(Origin chunk, ParsedManifest parsed) {
        values += parsed.values();
        if (values > MAX_VALUES) {
            refuseMore(chunk, MAX_VALUES + " values in rendered objects");
            return;
        }
        bytes += parsed.bytes();
        if (bytes > MAX_BYTES) {
            refuseMore(chunk, MAX_BYTES / MEBI + " MiB of memory for rendered objects");
            return;
        }
        for (DocumentProblem problem : parsed.problems()) {
            errors.add(ManifestError.at(at(chunk, problem.line()), problem.problem()));
        }
        for (ParsedManifest.Read read : parsed.objects()) {
            Manifest manifest = new Manifest(at(chunk, read.line()), read.json());
            if (isInvalidName(manifest.key().name())) {
                errors.add(ManifestError.of(manifest, INVALID_NAME));
                continue;
            }
            if (objects.size() >= MAX_DOCUMENTS) {
                refuseMore(manifest.origin(), MAX_DOCUMENTS + " objects");
                return;
            }
            @Nullable
            Origin earlier = origins.putIfAbsent(new Identity(manifest.groupKind(), manifest.key()), manifest.origin());
            if (earlier == null) {
                objects.add(manifest);
            } else {
                errors.add(duplicate(manifest, earlier));
            }
        }
    }

    /** No kind allows these names, because a name is a segment of the request path. */
    private static boolean isInvalidName(String name) {
        return name.equals(".") || name.equals("..") || name.indexOf('/') >= 0 || name.indexOf('%') >= 0;
    }

    private static Origin at(Origin chunk, int line) {
        return new Origin(chunk.entry(), chunk.document(), chunk.line() + line - 1);
    }

    private static ManifestError duplicate(Manifest manifest, Origin earlier) {
        return new ManifestError(
                manifest.origin(),
                manifest.label() + " again",
                Problem.error(
                        "",
                        Reason.DUPLICATE,
                        "renders " + manifest.label() + ", which is already rendered at " + earlier.label(),
                        "render each object once"));
    }

    private void refuseMore(Origin origin, String limit) {
        isFull = true;
        errors.add(ManifestError.at(
                origin,
                Problem.error(
                        "", Reason.TOO_LARGE, "exceeds the limit of " + limit + " per config", "split the config")));
    }
}
