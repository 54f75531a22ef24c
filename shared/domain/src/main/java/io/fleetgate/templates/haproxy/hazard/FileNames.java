package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.templates.haproxy.ProxyFiles;
import io.fleetgate.templates.haproxy.ProxyProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks that the paths of auxiliary files stay inside the configuration's directory. */
final class FileNames {
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_@%+=.,-]+(/[A-Za-z0-9_@%+=.,-]+)*");
    private static final int MAX_LENGTH = 1000;

    private FileNames() {}

    static List<ProxyProblem> hazards(Collection<String> names) {
        List<ProxyProblem> hazards = new ArrayList<>();
        Set<String> taken = new HashSet<>(Set.of(ProxyFiles.CONFIG));
        for (String name : names) {
            if (name.length() > MAX_LENGTH || !SAFE.matcher(name).matches() || !name.equals(normalized(name))) {
                hazards.add(new ProxyProblem(name, 0, "is not a plain relative path", ""));
            } else if (!taken.add(name) || isFolderOfAny(name, names) || name.startsWith(ProxyFiles.CONFIG + "/")) {
                hazards.add(new ProxyProblem(name, 0, "conflicts with the path of another file", ""));
            }
        }
        return hazards;
    }

    /**
     * Removes empty and {@code .} segments. A path with {@code ..} gets a trailing slash, so it never equals its normal
     * form.
     */
    static String normalized(String path) {
        List<String> steps = new ArrayList<>();
        for (String step : path.split("/", -1)) {
            if (step.equals("..")) {
                return path + "/";
            }
            if (!step.isEmpty() && !step.equals(".")) {
                steps.add(step);
            }
        }
        return String.join("/", steps);
    }

    private static boolean isFolderOfAny(String name, Collection<String> names) {
        return names.stream().anyMatch(other -> other.startsWith(name + "/"));
    }
}
