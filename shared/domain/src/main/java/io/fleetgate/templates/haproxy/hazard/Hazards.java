package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.haproxy.FirstProblems;
import io.fleetgate.templates.haproxy.ProxyFiles;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.OriginPath;
import io.fleetgate.templates.haproxy.line.Config;
import io.fleetgate.templates.haproxy.line.ConfigLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds content that must not be passed to {@code haproxy -c}. While parsing, HAProxy runs Lua files, loads libraries
 * and opens every referenced file. Template authors must not gain the privileges of this process, so anything not known
 * to be harmless is rejected.
 */
public final class Hazards {
    private Hazards() {}

    /**
     * The first reasons not to pass the files to HAProxy. Empty if they are safe.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the deadline passes
     */
    public static List<ProxyProblem> of(ProxyFiles files, Deadline time) {
        Config config = Config.of(files.config(), time);
        return config.isComplete()
                ? FirstProblems.of(List.of(
                        FileNames.hazards(files.files().keySet()),
                        ofConfig(config, files.base(), time),
                        ofFiles(files.files(), CertificateLists.namedBy(config, time), time)))
                : FirstProblems.tooLong();
    }

    /** The file names that would be written outside their base directory. */
    public static List<ProxyProblem> ofNames(Collection<String> names) {
        return names.stream()
                .filter(name -> !name.equals(FileNames.normalized(name)))
                .map(name -> new ProxyProblem(name, 0, "is not a path inside the configuration directory", ""))
                .toList();
    }

    private static List<ProxyProblem> ofConfig(Config config, String base, Deadline time) {
        Optional<ConfigLine> origin = OriginPath.of(config, base);
        HazardousKeywords keywords = new HazardousKeywords();
        FirstProblems hazards = new FirstProblems();
        config.forEach(
                time,
                line -> Stream.of(HazardousText.in(line), keywords.in(line), HazardousPaths.in(line))
                        .filter(hazard -> !hazard.isEmpty() && !origin.equals(Optional.of(line)))
                        .findFirst()
                        .ifPresent(hazard -> hazards.add(ProxyFiles.CONFIG, line, hazard)));
        return hazards.all();
    }

    private static List<ProxyProblem> ofFiles(Map<String, String> files, Set<String> lists, Deadline time) {
        List<ProxyProblem> hazards = new ArrayList<>();
        files.forEach((name, content) -> {
            hazards.addAll(Expressions.hazards(name, content, time));
            if (lists.contains(FileNames.normalized(name))) {
                hazards.addAll(CertificateLists.hazards(name, content, time));
            }
        });
        return hazards;
    }
}
