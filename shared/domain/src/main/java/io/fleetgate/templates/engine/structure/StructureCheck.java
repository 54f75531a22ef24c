package io.fleetgate.templates.engine.structure;

import io.fleetgate.core.document.YamlEvents;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.structure.ChunkComparison.Difference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/** Checks that every inserted value is read back as the same string when the text is parsed as YAML. */
public final class StructureCheck {
    static final String STRUCTURE = "writes a value that contains YAML structure; pipe it through quote, toYaml or raw";
    static final String OTHER_TYPE =
            "writes a string that YAML would read as another type; pipe it through quote, toYaml or raw";
    private static final int CHARACTERS_PER_STEP = 4;

    private final Piece piece;
    private final Meter meter;
    private final Map<Integer, Insertion> insertions = new HashMap<>();

    /** A value that is unsafe in its position, and why. */
    public record Misplaced(Insertion insertion, String message) {}

    private StructureCheck(Piece piece, Meter meter) {
        this.piece = piece;
        this.meter = meter;
        piece.insertions().forEach(insertion -> insertions.put(insertion.number(), insertion));
    }

    /** Checks a complete text, which may hold several documents. Empty if it is safe. */
    public static Optional<Misplaced> document(Piece piece, Meter meter) {
        return firstUnverified(piece, meter)
                .flatMap(unverified -> new StructureCheck(piece, meter).misplaced(unverified));
    }

    /** Checks a fragment whose final position is unknown. Its verbatim values must be safe in any position. */
    public static Optional<Misplaced> fragment(Piece piece, Meter meter) {
        return firstUnverified(piece, meter)
                .filter(unverified -> unverified.form() == Insertion.Form.PLAIN)
                .map(unverified -> new Misplaced(unverified, STRUCTURE));
    }

    private static Optional<Insertion> firstUnverified(Piece piece, Meter meter) {
        for (Insertion insertion : piece.insertions()) {
            meter.step();
            if (!SafeValues.is(insertion, piece.text())) {
                return Optional.of(insertion);
            }
        }
        return Optional.empty();
    }

    private Optional<Misplaced> misplaced(Insertion unverified) {
        meter.steps((piece.text().length() + (long) piece.placeholderText().length()) / CHARACTERS_PER_STEP);
        List<String> chunks = YamlEvents.chunks(piece.text());
        List<String> placeholderChunks = YamlEvents.chunks(piece.placeholderText());
        for (int index = 0; index < Math.min(chunks.size(), placeholderChunks.size()); index++) {
            String placeholderText = placeholderChunks.get(index);
            Optional<Difference> difference =
                    new ChunkComparison(chunks.get(index), placeholderText, insertions, meter).difference();
            if (difference.isPresent()) {
                Insertion offending = lastUntil(difference.get().position(), placeholderText, unverified);
                return Optional.of(new Misplaced(offending, difference.get().message()));
            }
        }
        return chunks.size() == placeholderChunks.size()
                ? Optional.empty()
                : Optional.of(new Misplaced(unverified, STRUCTURE));
    }

    /** The last value before the point where the two documents diverge, or else the first possibly unsafe value. */
    private Insertion lastUntil(int position, String placeholderText, Insertion unverified) {
        Insertion last = unverified;
        Matcher placeholders = Placeholder.matcher(placeholderText);
        while (placeholders.find() && placeholders.start() <= position) {
            last = insertions.getOrDefault(Integer.parseInt(placeholders.group(1)), last);
        }
        return last;
    }
}
