package io.fleetgate.e2e.run;

import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The classes that CI runs, as {@code make e2e TESTS=sample}: the main path of each feature, the chart and the upgrade. Each suite gets
 * one JVM, so they should take equally long. The Makefile's target {@code e2e-tools} builds the programs that they need.
 */
public final class Sample {
    /** Tags a test that CI leaves out although it runs the class. */
    public static final String EXCLUDED = "not-in-sample";

    private static final String E2E = "io.fleetgate.e2e.";

    private Sample() {}

    /** Classes that do not use the shared control plane. */
    @Suite
    @ExcludeTags(EXCLUDED)
    @SelectClasses(
            names = {
                E2E + "chart.LifecycleE2E",
                E2E + "chart.RenderingE2E",
                E2E + "chart.UpgradeE2E",
                E2E + "image.ImageE2E",
                E2E + "image.ReleaseE2E",
                E2E + "page.PageE2E"
            })
    static class Chart {}

    /** All other classes. */
    @Suite
    @ExcludeTags(EXCLUDED)
    @SelectClasses(
            names = {
                E2E + "access.AuditLogE2E",
                E2E + "admission.UniqueNameE2E",
                E2E + "admission.WarningE2E",
                E2E + "api.ManifestsE2E",
                E2E + "applier.AppliedPreviewE2E",
                E2E + "delivery.RolloutE2E",
                E2E + "haproxy.ReviewedByHaproxyE2E",
                E2E + "preview.LivePreviewE2E",
                E2E + "reconcile.ProfilesE2E",
                E2E + "tenants.ProvisionerE2E",
                E2E + "watched.WatchedAdmissionE2E"
            })
    static class Cluster {}
}
