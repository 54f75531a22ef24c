package io.fleetgate.operator.runtime.events;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.api.model.events.v1.EventSeries;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.core.write.Step;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.UUID;

/** Builds an {@code events.k8s.io/v1} Event. */
final class EventDocument {
    static final Kind<JsonNode> EVENT =
            Kind.unknown(new GroupKind("events.k8s.io", "Event"), "v1").withPlural("events");

    private static final String CONTROLLER = "fleetgate.io/operator";
    private static final int MAX_NOTE_BYTES = 1_024;
    private static final String CUT = " ...";

    /** The API server accepts a MicroTime only with exactly six fractional digits. */
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private EventDocument() {}

    /**
     * Returns the step that creates the Event.
     *
     * @param instance the identity of the reporting replica
     */
    static Step.Create create(EventAggregator.Aggregate aggregate, Instant now, String instance) {
        PendingEvent last = aggregate.last();
        EventSubject regarding = last.regarding();
        ObjectKey key = new ObjectKey(
                regarding.key().namespace(), "r." + UUID.randomUUID().toString().replace("-", ""));
        MicroTime time = new MicroTime(MICROS.format(now));
        Event event = new EventBuilder()
                .withNewMetadata()
                .withNamespace(key.namespace())
                .withName(key.name())
                .endMetadata()
                .withEventTime(time)
                .withType(last.type().wireName())
                .withReason(last.reason())
                .withAction(last.action())
                .withNote(note(aggregate))
                .withReportingController(CONTROLLER)
                .withReportingInstance(instance)
                .withSeries(aggregate.count() > 1 ? new EventSeries(aggregate.count(), time) : null)
                .withNewRegarding()
                .withApiVersion(regarding.kind().apiVersion())
                .withKind(regarding.kind().name())
                .withNamespace(regarding.key().namespace())
                .withName(regarding.key().name())
                .withUid(regarding.uid().isEmpty() ? null : regarding.uid())
                .endRegarding()
                .build();
        return new Step.Create(new ObjectId(EVENT, key), NewObject.json(event));
    }

    /** Truncates the note to the API server's limit, which is in bytes. */
    private static String note(EventAggregator.Aggregate aggregate) {
        String note = PrintableText.onOneLine(aggregate.last().note() + aggregate.subjects());
        return note.getBytes(StandardCharsets.UTF_8).length > MAX_NOTE_BYTES
                ? prefix(note, MAX_NOTE_BYTES - CUT.length()) + CUT
                : note;
    }

    /** Returns the longest prefix of whole characters that fits into {@code bytes}. */
    private static String prefix(String text, int bytes) {
        CharBuffer characters = CharBuffer.wrap(text);
        StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(bytes), true);
        return text.substring(0, characters.position());
    }
}
