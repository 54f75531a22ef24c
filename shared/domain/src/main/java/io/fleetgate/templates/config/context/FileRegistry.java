package io.fleetgate.templates.config.context;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Files that templates register during one rendering. They count towards the output limit like entries. */
final class FileRegistry {
    private final FilePaths paths;
    private final Meter meter;
    private final Map<String, RegisteredFile> files = new LinkedHashMap<>();

    FileRegistry(FilePaths paths, Meter meter) {
        this.paths = paths;
        this.meter = meter;
    }

    Value methods() {
        return new Methods(Map.of("Register", this::register));
    }

    List<RegisteredFile> files() {
        return List.copyOf(files.values());
    }

    /** Returns the path of the file. Registering a path again is allowed only with the same content. */
    private Value register(List<Value> arguments) {
        List<String> texts = Texts.of(arguments, "kind", "name", "content");
        RegisteredFile file = new RegisteredFile(texts.get(0), texts.get(1), texts.get(2));
        if (file.name().isEmpty()) {
            throw new IllegalArgumentException("the file name must not be empty");
        }
        String path = paths.path(file.name(), file.kind());
        meter.map(texts.size());
        meter.text(path.length());
        @Nullable RegisteredFile earlier = files.putIfAbsent(path, file);
        if (earlier == null) {
            meter.output(0, file.content().length());
            meter.keep(file.content().length());
        } else if (!earlier.content().equals(file.content())) {
            throw new IllegalArgumentException(path + " is already registered with different content ("
                    + earlier.content().length() + " characters before, "
                    + file.content().length() + " now)");
        }
        return Value.of(path);
    }
}
