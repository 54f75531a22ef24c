package io.fleetgate.templates.watched.watch;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.api.haptic.WatchedResource;
import io.fleetgate.api.solar.LabelSelector;
import io.fleetgate.core.jsonpath.ObjectPath;
import io.fleetgate.core.jsonpath.ParsedPath;
import io.fleetgate.core.jsonpath.PathParser;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.selector.LabelSelectorText;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.Selector;
import io.fleetgate.core.selector.SelectorParser;
import io.fleetgate.core.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the watches of a config and reports every error with its field path. */
public final class WatchParser {
    private static final Set<String> STORES = Set.of("", "full", "on-demand");

    /** Each entry needs a store, which costs memory and time in every webhook replica. */
    static final int MAX_ENTRIES = 64;

    /** Each path needs an index over all objects. */
    static final int MAX_PATHS = 16;

    private final List<Problem> problems = new ArrayList<>();

    private WatchParser() {}

    /** Parses the entries of {@code watchedResources}. */
    public static ParsedWatches parse(HAProxyTemplateConfigSpec spec) {
        WatchParser parser = new WatchParser();
        return parser.parsed(parser.entries(spec, parser.ignored(spec)));
    }

    /** Parses all watches of a config: its entries and the HAProxy Pods. */
    public static ParsedWatches parse(HAProxyTemplateConfigSpec spec, String namespace) {
        WatchParser parser = new WatchParser();
        List<ObjectPath> ignored = parser.ignored(spec);
        List<Watch> watches = parser.entries(spec, ignored);
        LabelSelector pods = new LabelSelector(spec.podSelector().matchLabels(), List.of());
        watches.add(PodWatch.of(parser.selector(SelectorParser.parse(pods, "spec.podSelector")), namespace, ignored));
        return parser.parsed(watches);
    }

    private ParsedWatches parsed(List<Watch> watches) {
        return problems.isEmpty() ? new Watches(watches) : new ParsedWatches.Invalid(List.copyOf(problems));
    }

    private List<ObjectPath> ignored(HAProxyTemplateConfigSpec spec) {
        return paths(spec.watchedResourcesIgnoreFields(), "spec.watchedResourcesIgnoreFields");
    }

    /** Parses no entries if there are too many, to avoid thousands of errors. */
    private List<Watch> entries(HAProxyTemplateConfigSpec spec, List<ObjectPath> ignored) {
        List<Watch> watches = new ArrayList<>();
        if (spec.watchedResources().size() > MAX_ENTRIES) {
            tooMany(
                    "spec.watchedResources",
                    spec.watchedResources().size(),
                    MAX_ENTRIES,
                    "watch fewer resources, or divide them between configs");
            return watches;
        }
        spec.watchedResources()
                .forEach((store, written) -> watch(store, written, ignored).ifPresent(watches::add));
        return watches;
    }

    private void tooMany(String path, int size, int max, String fix) {
        problems.add(
                Problem.error(path, Reason.TOO_LARGE, "has " + size + " entries, more than the limit of " + max, fix));
    }

    private Optional<Watch> watch(String store, WatchedResource written, List<ObjectPath> ignored) {
        String path = FieldName.below("spec.watchedResources", store);
        if (store.equals(PodWatch.STORE)) {
            invalid(path, "is reserved for the Pods that run HAProxy", "choose another name, or use spec.podSelector");
        }
        Optional<GroupVersionResource> resource = resource(written, path);
        List<ObjectPath> indexBy = indexBy(written, path);
        Selection selection = new Selection(
                labels(written.labelSelector(), path + ".labelSelector"),
                field(written.fieldSelector(), path + ".fieldSelector"),
                labels(written.namespaceSelector(), path + ".namespaceSelector"));
        if (!STORES.contains(written.store())) {
            invalid(
                    path + ".store",
                    PrintableText.quoted(written.store()) + " is not a store type",
                    "write full or on-demand");
        }
        return resource.map(
                known -> new Watch(store, known, written.enableValidationWebhook(), indexBy, ignored, selection));
    }

    private Optional<GroupVersionResource> resource(WatchedResource written, String path) {
        requireSet(written.apiVersion(), path + ".apiVersion", "write group and version, such as networking.k8s.io/v1");
        requireSet(written.resources(), path + ".resources", "write the plural of the kind, such as ingresses");
        if (written.apiVersion().isEmpty() || written.resources().isEmpty()) {
            return Optional.empty();
        }
        Optional<GroupVersionResource> resource = GroupVersionResource.of(written.apiVersion(), written.resources());
        if (resource.isEmpty()) {
            invalid(
                    path,
                    PrintableText.quoted(written.apiVersion()) + " and " + PrintableText.quoted(written.resources())
                            + " are not a valid API version and resource name",
                    "write them as kubectl api-resources shows them, without a subresource");
        }
        return resource;
    }

    private List<ObjectPath> indexBy(WatchedResource written, String path) {
        if (written.indexBy().isEmpty()) {
            problems.add(Problem.error(
                    path + ".indexBy",
                    Reason.REQUIRED,
                    "must have at least one entry",
                    "list the fields that templates look objects up by, such as metadata.namespace and metadata.name"));
        }
        return paths(written.indexBy(), path + ".indexBy");
    }

    private List<ObjectPath> paths(List<String> written, String path) {
        if (written.size() > MAX_PATHS) {
            tooMany(path, written.size(), MAX_PATHS, "write fewer paths");
            return List.of();
        }
        List<ObjectPath> paths = new ArrayList<>();
        for (int i = 0; i < written.size(); i++) {
            path(written.get(i), path + "[" + i + "]").ifPresent(paths::add);
        }
        return paths;
    }

    private Optional<ObjectPath> path(String text, String path) {
        return switch (PathParser.parse(text)) {
            case ObjectPath valid -> Optional.of(valid);
            case ParsedPath.Invalid(String why) -> {
                invalid(
                        path,
                        PrintableText.quoted(text) + " " + why,
                        "use field names separated by dots, such as metadata.labels['app']");
                yield Optional.empty();
            }
        };
    }

    private Selector labels(String text, String path) {
        return selector(LabelSelectorText.parse(text, path));
    }

    private Selector selector(ParsedSelector parsed) {
        return switch (parsed) {
            case Selector selector -> selector;
            case ParsedSelector.Invalid(List<Problem> found) -> {
                problems.addAll(found);
                yield Selector.EVERYTHING;
            }
        };
    }

    private @Nullable FieldSelector field(String text, String path) {
        if (text.isEmpty()) {
            return null;
        }
        int equals = text.indexOf('=');
        if (equals < 0) {
            invalid(path, PrintableText.quoted(text) + " has no value", "write path=value");
            return null;
        }
        String value = text.substring(equals + 1);
        return path(text.substring(0, equals), path)
                .map(valid -> new FieldSelector(valid, value))
                .orElse(null);
    }

    private void requireSet(String value, String path, String fix) {
        if (value.isEmpty()) {
            problems.add(Problem.error(path, Reason.REQUIRED, "must be set", fix));
        }
    }

    private void invalid(String path, String message, String fix) {
        problems.add(Problem.invalid(path, message, fix));
    }
}
