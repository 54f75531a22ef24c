package io.fleetgate.webhook.feed;

import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.admission.Verdict;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Change;
import io.fleetgate.tenancy.TenancyKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Startup warnings for a directory store: objects that admission would deny (a cluster may hold such objects too),
 * objects that nothing uses, and skipped files.
 */
public final class LoadWarnings {

    private LoadWarnings() {}

    /**
     * Returns one message for each problem, with file and line, in file order.
     *
     * @param isSeen whether a config uses an object that is not of a fleet kind
     */
    public static List<String> of(DirectoryFeed feed, AdmissionRules rules, Predicate<FleetObject<?>> isSeen) {
        List<String> warnings = new ArrayList<>(feed.skipped());
        for (FiledObject filed : feed.objects()) {
            FleetObject<?> object = filed.object();
            String name = object.kind().name() + " " + object.key();
            if (!object.kind().isKnown()) {
                if (!isSeen.test(object) && !TenancyKinds.ALL.contains(object.kind())) {
                    warnings.add(filed.place() + ": kind " + object.kind()
                            + " is not known, and no config watches it; the object is kept, but not validated");
                }
            } else if (object.isDeleted()) {
                warnings.add(
                        filed.place() + ": " + name + " is not loaded: it has a deletionTimestamp and no finalizer");
            } else if (rules.validate(feed.snapshot(), new Change.Create(object)) instanceof Verdict.Denied denied) {
                denied.problems()
                        .forEach(problem -> warnings.add(filed.place(problem.path()) + ": " + name
                                + " is loaded, but admission would deny it: " + problem.sentence()));
            }
        }
        return warnings;
    }
}
