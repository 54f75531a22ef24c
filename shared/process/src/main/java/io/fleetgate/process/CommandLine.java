package io.fleetgate.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reads {@code --name=VALUE} (or {@code --name VALUE}) for a fixed list of settings. {@code --config=FILE} names a file with
 * {@code name: VALUE} lines for the same settings; the command line wins over the file, the file over the defaults.
 */
public final class CommandLine {
    private static final Setting CONFIG =
            new Setting("config", "FILE", "", "A settings file with one `name: VALUE` per line. Flags override it.");

    private final picocli.CommandLine parser;
    private final Map<String, Setting> settings = new LinkedHashMap<>();

    /**
     * Creates a parser for these settings, {@code --config}, {@code --help} and {@code --version}.
     *
     * @param purpose one sentence, the second line of the help text
     */
    public CommandLine(String program, String purpose, List<Setting> settings) {
        settings.forEach(setting -> this.settings.put(setting.name(), setting));
        this.settings.put(CONFIG.name(), CONFIG);
        CommandSpec spec = CommandSpec.create().name(program);
        spec.usageMessage()
                .description(purpose, "")
                .sortOptions(false)
                .abbreviateSynopsis(true)
                .width(120);
        this.settings
                .values()
                .forEach(setting -> spec.addOption(Options.of(setting).build()));
        spec.addOption(Options.help()).addOption(Options.version());
        spec.parser().collectErrors(true);
        this.parser = new picocli.CommandLine(spec);
    }

    /** Reads the arguments and, where one is named, the settings file. */
    public Arguments parse(List<String> arguments) {
        ParseResult parsed = parser.parseArgs(arguments.toArray(String[]::new));
        if (parsed.isUsageHelpRequested()) {
            return new Arguments.Help();
        }
        if (parsed.isVersionHelpRequested()) {
            return new Arguments.ShowVersion();
        }
        List<String> problems = new ArrayList<>(problems(parsed));
        Map<String, String> values = new LinkedHashMap<>();
        settings.values().forEach(setting -> values.put(setting.name(), setting.defaultValue()));
        String file = parsed.matchedOptionValue(CONFIG.name(), "");
        if (!file.isEmpty()) {
            values.putAll(SettingsFile.read(Path.of(file), settings.values(), problems));
        }
        settings.keySet().stream()
                .filter(parsed::hasMatchedOption)
                .forEach(name -> values.put(name, parsed.matchedOptionValue(name, "")));
        return problems.isEmpty() ? new Arguments.Start(values) : new Arguments.Refused(List.copyOf(problems));
    }

    /** The text of {@code --help}. */
    public String help() {
        return parser.getUsageMessage(Ansi.OFF);
    }

    private static List<String> problems(ParseResult parsed) {
        List<String> problems = new ArrayList<>();
        parsed.unmatched()
                .forEach(argument -> problems.add("unknown option " + name(argument) + "; --help lists the options"));
        for (Exception error : parsed.errors()) {
            switch (error) {
                case UnmatchedArgumentException _ -> {
                    // Already reported above.
                }
                case OverwrittenOptionException twice ->
                    problems.add(((OptionSpec) twice.getOverwritten()).names()[0] + " is given twice; give it once");
                case MissingParameterException missing
                when missing.getMissing().getFirst() instanceof OptionSpec option ->
                    problems.add(
                            option.names()[0] + " needs a value: " + option.names()[0] + "=" + option.paramLabel());
                default -> problems.add(String.valueOf(error.getMessage()));
            }
        }
        return problems;
    }

    private static String name(String argument) {
        int equals = argument.indexOf('=');
        return equals < 0 ? argument : argument.substring(0, equals);
    }
}
