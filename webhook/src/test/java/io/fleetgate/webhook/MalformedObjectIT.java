package io.fleetgate.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.webhook.feed.DirectoryFeed;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests against the demo fleet while a malformed object is stored. */
class MalformedObjectIT {
    private static final String PROFILE = "{\"apiVersion\":\"solar.opendefense.cloud/v1alpha1\",\"kind\":\"Profile\","
            + "\"metadata\":{\"name\":\"kyverno-next\",\"namespace\":\"fleet\"},\"spec\":{"
            + "\"releaseRef\":{\"name\":\"kyverno-v2\"},\"targetSelector\":{}}}";

    @TempDir
    private Path folder;

    @Test
    void aChangeInAnotherNamespaceIsUnaffected() throws Exception {
        Snapshot valid = stored();
        Snapshot odd = valid;
        for (Kind<?> kind : SolarKinds.ALL) {
            odd = odd.withUnreadable(MalformedFixtures.of(kind, "elsewhere", "odd"));
        }

        try (RunningWebhook webhook = webhook(odd);
                RunningWebhook expected = webhook(valid)) {
            String review = Reviews.ofProfile("UPDATE", PROFILE);

            assertThat(webhook.validate(review).statusCode()).isEqualTo(200);
            assertThat(webhook.validate(review).body())
                    .isEqualTo(expected.validate(review).body());
            assertThat(plan(webhook)).isEqualTo(plan(expected));
        }
    }

    @Test
    void aDependentChangeIsUndecidedWithTheObjectAndAFix() throws Exception {
        Snapshot odd = stored().withUnreadable(MalformedFixtures.of(SolarKinds.RELEASE_BINDING, "fleet", "odd"));

        try (RunningWebhook webhook = webhook(odd)) {
            HttpResponse<String> answer = webhook.dryRun("", PROFILE);

            assertThat(answer.statusCode()).isEqualTo(503);
            JsonNode problem = Reviews.tree(answer.body());
            assertThat(problem.path("code").asText()).isEqualTo("ObjectUnreadable");
            assertThat(problem.path("detail").asText())
                    .contains("ReleaseBinding fleet/odd is stored, but cannot be read: spec must be an object")
                    .contains("fix or delete that object");
        }
    }

    private static JsonNode plan(RunningWebhook webhook) throws Exception {
        HttpResponse<String> answer = webhook.dryRun("", PROFILE);
        assertThat(answer.statusCode()).isEqualTo(200);
        return Reviews.tree(answer.body());
    }

    private RunningWebhook webhook(Snapshot snapshot) throws Exception {
        return RunningWebhook.over(new FixedFeed(snapshot, List.of()), RunningWebhook.defaultRules(), folder);
    }

    private static Snapshot stored() {
        try (DirectoryFeed feed = DirectoryFeed.read(Path.of("../docs/examples/fleet"))) {
            return feed.snapshot();
        }
    }
}
