package io.fleetgate.rollout.chart.task;

import io.fleetgate.api.solar.BootstrapRendering;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.RenderedChart;
import io.fleetgate.rollout.content.CanonicalJson;
import io.fleetgate.rollout.content.ReleaseSettings;

/**
 * Decides whether two tasks render the same chart. Chart descriptions and {@code componentVersionRef} are ignored.
 * They reach no chart, and a task of an earlier release must not be rendered again because of them.
 */
public final class SpecEquality {
    private SpecEquality() {}

    public static boolean areEqual(RenderTaskSpec a, RenderTaskSpec b) {
        return destination(a).equals(destination(b))
                && areEqual(a.release(), b.release())
                && areEqual(a.bootstrap(), b.bootstrap());
    }

    /** Whether two inputs give the same release chart. */
    public static boolean areEqual(ReleaseRendering a, ReleaseRendering b) {
        return withoutDescription(a.chart()).equals(withoutDescription(b.chart()))
                && a.input().equals(b.input())
                && ReleaseSettings.of(a).equals(ReleaseSettings.of(b));
    }

    private static boolean areEqual(BootstrapRendering a, BootstrapRendering b) {
        return withoutDescription(a.chart()).equals(withoutDescription(b.chart()))
                && a.input().releases().equals(b.input().releases())
                && CanonicalJson.areEqual(a.input().userdata(), b.input().userdata());
    }

    /** The task without its input and its ComponentVersion. */
    private static RenderTaskSpec destination(RenderTaskSpec spec) {
        return new RenderTaskSpec(
                spec.type(),
                ReleaseRendering.NONE,
                BootstrapRendering.NONE,
                spec.repository(),
                spec.tag(),
                spec.baseURL(),
                spec.pushSecretRef(),
                spec.plainHTTP(),
                spec.failedJobTTL(),
                spec.ownerName(),
                spec.ownerNamespace(),
                spec.ownerKind());
    }

    private static RenderedChart withoutDescription(RenderedChart chart) {
        return new RenderedChart(chart.name(), "", chart.version(), chart.appVersion());
    }
}
