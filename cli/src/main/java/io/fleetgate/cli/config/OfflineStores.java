package io.fleetgate.cli.config;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.dryrun.input.Finding;
import io.fleetgate.dryrun.input.InputDocument;
import io.fleetgate.templates.watched.ResourceStore;
import io.fleetgate.templates.watched.ResourceStores;
import io.fleetgate.templates.watched.StaticObjects;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.templates.watched.watch.Watches;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The stores that configs read offline: either filled from files, or unsynced. */
public final class OfflineStores {
    /** The unsynced stores that are used without {@code --with}. */
    public static final OfflineStores UNKNOWN =
            new OfflineStores(List.of(), new StaticObjects(List.of()), OfflineStores::unknown);

    private final List<InputDocument> documents;
    private final StaticObjects objects;
    private final Function<Watch, ResourceStore> stores;

    private OfflineStores(List<InputDocument> documents, StaticObjects objects, Function<Watch, ResourceStore> stores) {
        this.documents = List.copyOf(documents);
        this.objects = objects;
        this.stores = stores;
    }

    /** Treats the documents as the complete content of a cluster. */
    public static OfflineStores of(List<InputDocument> documents) {
        StaticObjects objects = new StaticObjects(
                documents.stream().map(document -> document.document().json()).toList());
        return new OfflineStores(documents, objects, objects::store);
    }

    public ResourceStores of(Watches watches) {
        return new ResourceStores(
                watches, watches.entries().stream().map(stores).toList());
    }

    private static ResourceStore unknown(Watch watch) {
        ResourceStore unsynced = ResourceStore.unsynced(watch);
        return watch.selectsNothing()
                ? unsynced
                : unsynced.with(
                        new Completeness.ReadFailed("no cluster objects were given; pass them with --with=DIR"));
    }

    /**
     * Warns about objects that no config watches, which can indicate a wrongly guessed plural. Reports each resource
     * once, at its first document.
     */
    public List<Finding> unwatched(Collection<Watches> configs) {
        Map<String, List<InputDocument>> unwatched = new LinkedHashMap<>();
        for (InputDocument document : documents) {
            if (!needsNoWatch(document) && !isWatched(document, configs)) {
                unwatched
                        .computeIfAbsent(resource(document).toString(), _ -> new ArrayList<>())
                        .add(document);
            }
        }
        List<Finding> findings = new ArrayList<>();
        unwatched.forEach((resource, of) -> findings.add(finding(resource, of)));
        return findings;
    }

    /** Objects that describe others, and kinds with their own admission rules, need no watch. */
    private static boolean needsNoWatch(InputDocument document) {
        String group = document.groupKind().group();
        return StaticObjects.affectsOtherKinds(document.groupKind())
                || group.equals(HapticKinds.GROUP)
                || group.equals(SolarKinds.GROUP);
    }

    private boolean isWatched(InputDocument document, Collection<Watches> configs) {
        return configs.stream()
                .flatMap(config -> config.of(resource(document)).stream())
                .anyMatch(watch -> watch.selects(document.document().json(), objects.namespaces()));
    }

    private GroupVersionResource resource(InputDocument document) {
        return objects.names().of(document.document().json());
    }

    private static Finding finding(String resource, List<InputDocument> of) {
        int others = of.size() - 1;
        return of.getFirst()
                .finding(
                        "",
                        Problem.warning(
                                "",
                                Reason.NO_EFFECT,
                                of.getFirst().groupKind().kind() + " "
                                        + of.getFirst().key()
                                        + (others == 0 ? "" : " and " + others + " more")
                                        + " of " + resource + ": no config watches " + (others == 0 ? "it" : "them"),
                                "watch it, or give the CustomResourceDefinition if its plural is different"));
    }
}
