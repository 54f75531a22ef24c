package io.fleetgate.rollout.binding;

import io.fleetgate.api.solar.LabelSelector;
import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.SelectorParser;
import io.fleetgate.rollout.selection.FilterParser;
import io.fleetgate.rollout.selection.ParsedFilter;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Caches parsed selectors for one request, so that each is parsed once for all targets. */
public final class Selectors {
    private final IdentityHashMap<ProfileSpec, ParsedFilter> ofProfiles = new IdentityHashMap<>();
    private final IdentityHashMap<ReleaseSpec, ParsedSelector> ofReleases = new IdentityHashMap<>();

    /** The selector, version ranges and stages of a Profile. */
    ParsedFilter of(ProfileSpec profile) {
        return ofProfiles.computeIfAbsent(profile, FilterParser::parse);
    }

    /** The anti-affinity selector of a release; null if it has none. */
    public @Nullable ParsedSelector of(ReleaseSpec release) {
        LabelSelector selector = release.antiAffinity();
        return selector == null
                ? null
                : ofReleases.computeIfAbsent(release, _ -> SelectorParser.parse(selector, "spec.antiAffinity"));
    }
}
