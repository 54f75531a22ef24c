package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.haproxy.FirstProblems;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.line.Config;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Checks crt-list files, which name one certificate per line. */
final class CertificateLists {
    private static final String KEYWORD = "crt-list";
    private static final Pattern HAZARD =
            Pattern.compile("[\"'\\\\]|(^|[\\s\\[@=])/|(^|[/\\s\\[@=])\\.\\.($|[/\\s\\]])");

    private CertificateLists() {}

    /** The paths after {@code crt-list} in a configuration. */
    static Set<String> namedBy(Config config, Deadline time) {
        Set<String> names = new HashSet<>();
        config.forEach(
                time,
                line -> IntStream.range(1, line.words().size())
                        .filter(index -> line.word(index - 1).equals(KEYWORD))
                        .mapToObj(line::word)
                        .map(FileNames::normalized)
                        .forEach(names::add));
        return names;
    }

    static List<ProxyProblem> hazards(String file, String content, Deadline time) {
        FirstProblems hazards = new FirstProblems();
        Config.eachLine(content, time, line -> {
            if (HAZARD.matcher(line.text()).find()) {
                hazards.add(file, line, "a path that is absolute or leaves the configuration directory");
            }
        });
        return hazards.all();
    }
}
