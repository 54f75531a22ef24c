package io.fleetgate.rollout.change;

import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;

/** What can differ between two winners of a unique name, apart from their settings. */
public enum Aspect {
    RELEASE("release"),
    COMPONENT("component"),
    VERSION("version"),
    CHART("chart");

    private final String wireName;

    Aspect(String wireName) {
        this.wireName = wireName;
    }

    public String wireName() {
        return wireName;
    }

    boolean differs(Candidate from, Candidate to) {
        ReleaseContent old = from.content();
        ReleaseContent next = to.content();
        boolean knowsBoth = old.showsComponentVersion() && next.showsComponentVersion();
        return switch (this) {
            case RELEASE -> !from.release().equals(to.release());
            case COMPONENT -> knowsBoth && !old.component().equals(next.component());
            case VERSION -> !old.version().equals(next.version());
            case CHART -> knowsBoth && !isSameSource(old.chart(), next.chart());
        };
    }

    static boolean isSameRepository(ReleaseContent.Chart old, ReleaseContent.Chart next) {
        return RegistryAddress.withScheme(old.repository()).equals(RegistryAddress.withScheme(next.repository()));
    }

    private static boolean isSameSource(ReleaseContent.Chart old, ReleaseContent.Chart next) {
        return isSameRepository(old, next) && old.tag().equals(next.tag()) && old.isInsecure() == next.isInsecure();
    }
}
