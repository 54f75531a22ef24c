package io.fleetgate.templates.config.rendering;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.EntryKind;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderContext;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.engine.RenderRequest;
import io.fleetgate.templates.engine.Rendering;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.error.TemplateError;
import io.fleetgate.templates.engine.memory.LoopMemory;
import io.fleetgate.templates.engine.postprocess.PostProcessors.Processed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Renders configs. The same config and input produce the same output on every machine. */
public final class ConfigRenderer {
    /** A clock that stands still, so that no {@code renderTimeout} expires. */
    public static final LongSupplier NO_CLOCK = () -> 0;

    private final RenderLimits limits;
    private final BooleanSupplier outOfTime;
    private final LongSupplier nanoTime;

    /** Creates a renderer that ignores {@code renderTimeout}, for validation tests, whose results are cached. */
    public ConfigRenderer(RenderLimits limits, BooleanSupplier outOfTime) {
        this(limits, outOfTime, NO_CLOCK);
    }

    /**
     * Creates a renderer for one caller.
     *
     * @param limits apply to each rendering, across all of its entries
     * @param outOfTime whether the caller's deadline has passed
     * @param nanoTime measures each rendering against its config's {@code renderTimeout}
     */
    public ConfigRenderer(RenderLimits limits, BooleanSupplier outOfTime, LongSupplier nanoTime) {
        this.limits = limits;
        this.outOfTime = outOfTime;
        this.nanoTime = nanoTime;
    }

    /** The caller's deadline, for work that follows the rendering. */
    public Deadline time() {
        return outOfTime::getAsBoolean;
    }

    /**
     * Renders the entries in order and stops at the first failure. Reuses loop output from an earlier rendering.
     *
     * @param memory only saves work and does not affect the result
     * @throws UndecidableException if a template reads an unsynced store, or the config's {@code renderTimeout} expires
     */
    public ConfigRendering render(TemplateConfig config, RenderInput input, LoopMemory memory) {
        Meter meter = new Meter(limits, startTimeout(config));
        RenderContext context = new RenderContext(config, input, meter);
        RenderRequest request = RenderRequest.text(context.variables(), meter).with(memory);
        List<RenderedText> texts = new ArrayList<>();
        for (EntryPoint entry : config.entries()) {
            context.begin(entry);
            Optional<ConfigRendering> stopped = render(config, entry, request, texts);
            if (stopped.isPresent()) {
                return stopped.get();
            }
        }
        return new RenderedConfig(texts, context.registeredFiles(), context.statusPatches());
    }

    /** The caller's deadline, which also throws once the config's own timeout has expired. */
    private BooleanSupplier startTimeout(TemplateConfig config) {
        long start = nanoTime.getAsLong();
        long timeout = config.renderTimeout().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        return () -> {
            if (nanoTime.getAsLong() - start > timeout) {
                throw UndecidableException.renderTimeout();
            }
            return outOfTime.getAsBoolean();
        };
    }

    /** Appends the output of one entry to {@code texts}. Returns a result only if the rendering must stop. */
    private static Optional<ConfigRendering> render(
            TemplateConfig config, EntryPoint entry, RenderRequest request, List<RenderedText> texts) {
        RenderRequest asKind = entry.kind() == EntryKind.OBJECTS ? request.documents() : request;
        return switch (config.templates().render(entry.name(), asKind)) {
            case Rendering.Rendered(String text) -> process(entry, text, request.meter(), texts);
            case Rendering.Failed(TemplateError error) -> Optional.of(new ConfigRendering.Failed(entry, error));
            case Rendering.OutOfTime() -> Optional.of(new ConfigRendering.OutOfTime());
        };
    }

    private static Optional<ConfigRendering> process(
            EntryPoint entry, String text, Meter meter, List<RenderedText> texts) {
        return switch (entry.postProcessing().apply(text, meter)) {
            case Processed.Done(String processed) -> {
                meter.keep(processed.length());
                texts.add(new RenderedText(entry, processed));
                yield Optional.empty();
            }
            case Processed.Failed(int index, String message) ->
                Optional.of(new ConfigRendering.NotProcessed(entry, index, message));
            case Processed.OutOfTime() -> Optional.of(new ConfigRendering.OutOfTime());
        };
    }
}
