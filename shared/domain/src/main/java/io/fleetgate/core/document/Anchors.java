package io.fleetgate.core.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The YAML anchors of one document. A name refers to the latest value that started with that anchor. */
final class Anchors {
    private final Map<String, Anchor> byName = new HashMap<>();

    /** An anchored value, which is null while it is being read. */
    private static final class Anchor {
        private @Nullable Located value;
    }

    /** Reads a value and records it under its anchor, if it has one. */
    Located named(@Nullable String name, ValueReader reader) throws DocumentException {
        if (name == null) {
            return reader.read();
        }
        Anchor anchor = new Anchor();
        byName.put(name, anchor);
        Located value = reader.read();
        anchor.value = value;
        return value;
    }

    /** Returns a copy of the value that an alias refers to. */
    Located resolve(String name, int line, int depth, Budget budget) throws DocumentException {
        Anchor anchor = byName.get(name);
        if (anchor == null) {
            // The message omits the name, which may be an unquoted password.

            throw DocumentException.syntax(
                    line,
                    "has an alias whose anchor is not defined",
                    "define the anchor &NAME before the alias *NAME, or quote a string that begins with *");
        }
        Located value = anchor.value;
        if (value == null) {
            throw DocumentException.syntax(
                    line, "has the alias *" + name + " inside its own anchor", "write the value without the alias");
        }
        JsonNode copy = new AliasCopier(budget, line).copy(value.node(), depth);
        return new Located(copy, value.lines().movedTo(line));
    }

    interface ValueReader {
        Located read() throws DocumentException;
    }
}
