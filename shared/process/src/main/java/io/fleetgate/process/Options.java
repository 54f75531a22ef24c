package io.fleetgate.process;

import picocli.CommandLine.Model.OptionSpec;

/** The options that the servers and the CLI have in common. */
public final class Options {
    private Options() {}

    public static OptionSpec help() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Print this text.")
                .build();
    }

    public static OptionSpec version() {
        return OptionSpec.builder("--version")
                .versionHelp(true)
                .description("Print the version.")
                .build();
    }

    public static OptionSpec.Builder of(Setting setting) {
        String byDefault = setting.defaultValue().isEmpty() ? "" : " Default: " + setting.defaultValue() + ".";
        return OptionSpec.builder(
                        setting.names().stream().map(name -> "--" + name).toArray(String[]::new))
                .type(String.class)
                .paramLabel(setting.valueName())
                .description(setting.description().replace("%", "%%") + byDefault);
    }
}
