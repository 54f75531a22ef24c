package io.fleetgate.process;

import java.util.List;
import java.util.stream.Stream;

/**
 * One setting of a process: {@code --name=VALUE} on the command line, {@code name: VALUE} in the settings file.
 *
 * @param valueName the placeholder in the help text, such as {@code HOST:PORT}
 * @param defaultValue empty if there is none; the description then says what happens when the setting is unset
 * @param aliases other accepted names, such as the name in an earlier release
 */
public record Setting(String name, String valueName, String defaultValue, String description, List<String> aliases) {
    public Setting(String name, String valueName, String defaultValue, String description) {
        this(name, valueName, defaultValue, description, List.of());
    }

    /** The name, followed by the aliases. */
    List<String> names() {
        return Stream.concat(Stream.of(name), aliases.stream()).toList();
    }
}
