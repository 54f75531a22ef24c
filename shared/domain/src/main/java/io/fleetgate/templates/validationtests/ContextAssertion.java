package io.fleetgate.templates.validationtests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.haptic.Assertion;
import io.fleetgate.core.jsonpath.ObjectPath;
import io.fleetgate.core.jsonpath.ParsedPath;
import io.fleetgate.core.jsonpath.PathParser;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderContext;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.context.ValueJson;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.error.DeadlineExceededException;
import io.fleetgate.templates.engine.error.TemplateException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates assertions on the template context of one test. Converts the context to JSON once, on first use. */
final class ContextAssertion {
    private final TemplateConfig config;
    private final RenderInput input;
    private final Deadline time;
    private @Nullable ObjectNode context;

    ContextAssertion(TemplateConfig config, RenderInput input, Deadline time) {
        this.config = config;
        this.input = input;
        this.time = time;
    }

    /** Why a {@code jsonpath} assertion fails, or empty. Null counts as not found. */
    Optional<String> failure(Assertion assertion) {
        List<JsonNode> found = path(assertion.jsonpath()).find(context()).stream()
                .filter(node -> !node.isNull())
                .toList();
        if (found.isEmpty()) {
            return Optional.of("no value found at " + assertion.jsonpath());
        }
        String text = text(found.getFirst());
        return assertion.expected().isEmpty() || assertion.expected().equals(text)
                ? Optional.empty()
                : Optional.of(
                        "the value at " + assertion.jsonpath() + " is " + text + " instead of " + assertion.expected());
    }

    private ObjectNode context() {
        ObjectNode known = context == null ? json() : context;
        context = known;
        return known;
    }

    private ObjectNode json() {
        try {
            Meter meter = new Meter(RenderLimits.DEFAULT, time::isSpent);
            return ValueJson.ofContext(new RenderContext(config, input, meter).variables(), meter);
        } catch (TemplateException stop) {
            throw new InvalidAssertionException("the template context " + stop.text());
        } catch (DeadlineExceededException e) {
            throw UndecidableException.deadlineExceeded();
        }
    }

    private static ObjectPath path(String jsonpath) {
        return switch (PathParser.parse(jsonpath)) {
            case ObjectPath path -> path;
            case ParsedPath.Invalid(String why) -> throw new InvalidAssertionException(jsonpath + " " + why);
        };
    }

    private static String text(JsonNode node) {
        return node.isTextual() ? node.textValue() : node.toString();
    }
}
