package io.fleetgate.operator.runtime.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.write.Step;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.operator.rollout.events.RolloutEvents;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventRecorderTest {
    private static final ObjectNode NOTHING = JsonNodeFactory.instance.objectNode();

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final BlockingQueue<String> sent = new LinkedBlockingQueue<>();

    @AutoClose
    private final EventRecorder events = new EventRecorder("replica", registry, Duration.ZERO);

    @Test
    void aFailedEventDoesNotBlockOthers() throws InterruptedException {
        events.start(event -> {
            String profile = event.document().at("/regarding/name").asText();
            if (profile.equals("odd")) {
                throw new IllegalStateException("a bug");
            }
            sent.add(profile);
            return new Outcome.Written(NOTHING);
        });

        binding("odd");
        binding("base");

        assertThat(sent.poll(10, TimeUnit.SECONDS)).isEqualTo("base");
        assertThat(registry.get("fleetgate.operator.events.dropped").counter().count())
                .isEqualTo(1);
    }

    @Test
    void aRepeatedRejectionIsRecordedOnce() throws InterruptedException {
        events.start(this::send);

        refused("no");
        assertThat(sent.poll(10, TimeUnit.SECONDS)).endsWith("Invalid: no");
        refused("no");
        refused("never");

        assertThat(sent.poll(10, TimeUnit.SECONDS)).endsWith("Invalid: never");
    }

    @Test
    void aDroppedEventIsRecordedWhenItRecurs() throws InterruptedException {
        AtomicBoolean isLeading = new AtomicBoolean();
        events.start(event -> isLeading.getAndSet(true) ? send(event) : new Outcome.NotLeading());

        refused("no");
        binding("base");
        assertThat(sent.poll(10, TimeUnit.SECONDS)).startsWith("created the ReleaseBinding");
        refused("no");

        assertThat(sent.poll(10, TimeUnit.SECONDS)).endsWith("Invalid: no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n", "\u00f6", "\u65e5", "\ud83d\ude80"})
    void aNoteIsTruncatedToTheApiServersByteLimit(String character) throws InterruptedException {
        events.start(this::send);

        refused(character.repeat(1_024));

        var note = Objects.requireNonNull(sent.poll(10, TimeUnit.SECONDS));
        assertThat(note).endsWith(character + " ...");
        assertThat(note.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(1_021, 1_024);
    }

    private Outcome send(Step.Create event) {
        sent.add(event.document().path("note").asText());
        return new Outcome.Written(NOTHING);
    }

    private void refused(String why) {
        events.performed(
                new Step.SetStatus(Fleet.object(Yaml.target("fleet/berlin", "")), NOTHING, Set.of()),
                new Outcome.Refused(422, "Invalid", why));
    }

    private void binding(String profile) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata =
                document.putObject("metadata").put("namespace", "fleet").put("name", profile + "-x");
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", SolarKinds.PROFILE.apiVersion())
                .put("kind", "Profile")
                .put("name", profile)
                .put("controller", true);
        RolloutEvents.recordedBy(events)
                .performed(
                        new Step.Create(
                                new ObjectId(SolarKinds.RELEASE_BINDING, new ObjectKey("fleet", profile + "-x")),
                                document),
                        new Outcome.Written(NOTHING),
                        Fleet.empty());
    }
}
