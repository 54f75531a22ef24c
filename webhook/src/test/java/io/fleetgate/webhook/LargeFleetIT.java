package io.fleetgate.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.desired.FleetIndexes;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Admission against a fleet of 5,000 Targets and 300 Profiles. */
class LargeFleetIT {
    private static final KindCatalog CATALOG = new KindCatalog(SolarKinds.ALL);
    private static final String EVERYTHING = """
            {"apiVersion":"solar.opendefense.cloud/v1alpha1","kind":"Profile",
             "metadata":{"name":"p0","namespace":"fleet"},
             "spec":{"releaseRef":{"name":"r"},"targetSelector":{}}}
            """;

    @TempDir
    private static Path folder;

    @Test
    void aProfileForAllTargetsIsDecidedWithinTheTimeout() throws Exception {
        try (RunningWebhook webhook =
                RunningWebhook.over(new FixedFeed(fleet(), List.of()), RunningWebhook.defaultRules(), folder)) {
            HttpResponse<String> answer = webhook.validate(Reviews.of("Profile", "UPDATE", EVERYTHING));

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).contains("selects every Target that the Profile can access, currently 5000");
        }
    }

    private static Snapshot fleet() {
        Snapshot fleet = Snapshot.empty(SolarKinds.ALL, FleetIndexes.ALL);
        for (var kind : SolarKinds.ALL) {
            fleet = fleet.with(kind, Completeness.COMPLETE);
        }
        for (int i = 0; i < 5_000; i++) {
            fleet = with(fleet, "Target", "t" + i, "{}");
        }
        for (int i = 0; i < 300; i++) {
            fleet = with(fleet, "Profile", "p" + i, "{\"releaseRef\":{\"name\":\"r\"},\"targetSelector\":{}}");
        }
        return fleet;
    }

    private static Snapshot with(Snapshot fleet, String kind, String name, String spec) {
        return fleet.with(CATALOG.read((ObjectNode) Reviews.tree("""
                {"apiVersion":"solar.opendefense.cloud/v1alpha1","kind":"%s",
                 "metadata":{"name":"%s","namespace":"fleet"},"spec":%s}
                """.formatted(kind, name, spec))));
    }
}
