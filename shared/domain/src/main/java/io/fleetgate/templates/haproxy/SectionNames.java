package io.fleetgate.templates.haproxy;

import io.fleetgate.templates.haproxy.line.ConfigLine;
import io.fleetgate.templates.haproxy.line.Section;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks section names. If the configuration has a conditional block ({@code .if}), no name is certain, so duplicate
 * and missing names are not reported.
 */
final class SectionNames {

    private static final String CONDITION = ".if";

    /** The line that declares each name, by the section type in which it must be unique. */
    private final Map<Section, Map<String, Integer>> taken = new EnumMap<>(Section.class);

    private final FirstProblems problems = new FirstProblems();

    /** Reported only if there are no conditional blocks. */
    private final FirstProblems repeated = new FirstProblems();

    private boolean isConditional;
    private boolean hasUnknown;

    /** The keywords of the relevant lines. */
    static Stream<String> keywords() {
        return Stream.concat(Stream.of(Section.values()).map(Section::word), Stream.of(CONDITION));
    }

    /** The problems in the lines read so far. */
    List<ProxyProblem> problems() {
        return isConditional ? problems.all() : FirstProblems.of(List.of(problems.all(), repeated.all()));
    }

    /** Reads a line that is not a section header. */
    void read(ConfigLine line) {
        isConditional = isConditional || line.keyword().equals(CONDITION);
    }

    /** Whether the backend certainly does not exist. Conclusive only after all lines have been read. */
    boolean lacksBackend(String name) {
        return !isConditional && !hasUnknown && !among(Section.BACKEND).containsKey(name);
    }

    /** Reads a section header. */
    void begin(Section section, ConfigLine line) {
        if (line.words().size() > 1 && line.words().get(1).isFromEnvironment()) {
            hasUnknown = true;
            return;
        }
        String name = line.word(1);
        if (name.isEmpty()) {
            if (section.needsName()) {
                report(line, "\"" + section.word() + "\" needs a name");
            }
        } else if (section.needsName() && !isName(name)) {
            report(line, "a name may contain only letters, digits and - _ . :");
        } else {
            take(section, name, line);
        }
    }

    private void take(Section section, String name, ConfigLine line) {
        Integer earlier = switch (section.naming()) {
            case NONE, SHARED -> null;
            case UNIQUE -> among(section).putIfAbsent(name, line.number());
            case PROXY -> takeForProxy(section, name, line.number());
        };
        if (earlier != null) {
            repeated.add(ProxyFiles.CONFIG, line, "the name is already used on line " + earlier);
        }
    }

    private @Nullable Integer takeForProxy(Section section, String name, int line) {
        Integer frontend = section.isFrontend() ? among(Section.FRONTEND).putIfAbsent(name, line) : null;
        Integer backend = section.isBackend() ? among(Section.BACKEND).putIfAbsent(name, line) : null;
        return frontend == null ? backend : frontend;
    }

    private Map<String, Integer> among(Section section) {
        return taken.computeIfAbsent(section, _ -> new HashMap<>());
    }

    private static boolean isName(String word) {
        for (int at = 0; at < word.length(); at++) {
            char next = word.charAt(at);
            if (next > 'z' || !(Character.isLetterOrDigit(next) || "_.:-".indexOf(next) >= 0)) {
                return false;
            }
        }
        return true;
    }

    private void report(ConfigLine line, String message) {
        problems.add(ProxyFiles.CONFIG, line, message);
    }
}
