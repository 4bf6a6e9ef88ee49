package io.annealdb.cli.command;

import com.google.common.collect.ImmutableMap;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ErrorLines;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code anneal}: everything it can do. */
public final class RootCommand {
    /** In the order of the help. */
    private static final ImmutableMap<String, Class<?>> COMMANDS =
            ImmutableMap.<String, Class<?>>builder()
                    .put("demo", DemoCommand.class)
                    .put("drill", DrillCommand.class)
                    .put("dev", DevCommand.class)
                    .put("meta", MetaNodeCommand.class)
                    .put("data", DataNodeCommand.class)
                    .put("rehearse", RehearseCommand.class)
                    .put("config", ConfigCommand.class)
                    .put("certs", CertsCommand.class)
                    .put("status", StatusCommand.class)
                    .put("nodes", NodesCommand.class)
                    .put("shards", ShardsCommand.class)
                    .put("check", CheckCommand.class)
                    .put("repair", RepairCommand.class)
                    .put("shard", ShardCommand.class)
                    .put("node", NodeCommand.class)
                    .put("rebalance", RebalanceCommand.class)
                    .put("hints", HintsCommand.class)
                    .put("debts", DebtsCommand.class)
                    .put("dropped", DroppedCommand.class)
                    .put("undrop", UndropCommand.class)
                    .put("user", UserCommand.class)
                    .put("operators", OperatorsCommand.class)
                    .put("grant", GrantCommand.class)
                    .put("revoke", RevokeCommand.class)
                    .put("token", TokenCommand.class)
                    .put("query", QueryCommand.class)
                    .put("import", ImportCommand.class)
                    .put("export", ExportCommand.class)
                    .put("backup", BackupCommand.class)
                    .put("restore", RestoreCommand.class)
                    .put("inspect", InspectCommand.class)
                    .put("help", HelpCommand.class)
                    .put("completion", CompletionCommand.class)
                    .build();

    private static final List<String> VERSION = List.of("-V", "--version");
    private static final List<String> HELP = List.of("-h", "--help");

    private RootCommand() {}

    /**
     * Runs one command line. Of a command that is named first, no other one is looked at: there are
     * many, and each takes its time.
     */
    public static int run(CommandContext context, String... arguments) {
        boolean asksWhatThereIs = HELP.containsAll(List.of(arguments));
        return (asksWhatThereIs ? overview(context) : commandLine(context, arguments))
                .execute(arguments);
    }

    /** What there is, in a sentence each: none of it can be executed. */
    static CommandLine overview(CommandContext context) {
        CommandLine commandLine = alone(context);
        COMMANDS.forEach((name, type) -> commandLine.addSubcommand(name, described(context, type)));
        return configured(context, commandLine);
    }

    private static CommandSpec described(CommandContext context, Class<?> type) {
        if (declared(context, type) instanceof CommandSpec whole) {
            return whole;
        }
        Command command = type.getAnnotation(Command.class);
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(command.description()).hidden(command.hidden());
        return spec;
    }

    /** What can be typed first; to be looked at, and not to be executed. */
    static CommandLine commandLine(CommandContext context, String... arguments) {
        CommandLine commandLine = alone(context);
        wanted(arguments)
                .forEach((name, type) -> commandLine.addSubcommand(name, declared(context, type)));
        addHelp(commandLine);
        return configured(context, commandLine);
    }

    /** A specification, or a class from whose annotations picocli makes one. */
    private static Object declared(CommandContext context, Class<?> type) {
        return type == StatusCommand.class ? StatusCommand.spec(context) : type;
    }

    /** Names for {@code help}, without the one that is hidden. */
    static List<String> names() {
        return COMMANDS.entrySet().stream()
                .filter(command -> command.getValue() != RehearseCommand.class)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static CommandLine alone(CommandContext context) {
        // picocli would open every jar in search of Groovy, and load types that no option has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
        CommandSpec spec = CommandSpec.create().name("anneal").versionProvider(new Version());
        spec.usageMessage()
                .description(
                        "A sharded, replicated time-series cluster that repairs itself"
                                + " around a ring.")
                .synopsisSubcommandLabel("COMMAND")
                .footer(
                        "",
                        "Exit codes: 0 done; 1 failed, or done in part; 2 wrong usage;"
                                + " 3 a check found differences.");
        spec.addOption(
                OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help message and exit.")
                        .build());
        spec.addOption(
                OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Print version information and exit.")
                        .build());
        return new CommandLine(spec, new CommandFactory(context));
    }

    /** To be called once all commands are there, as each has settings of its own. */
    private static CommandLine configured(CommandContext context, CommandLine commandLine) {
        ErrorLines errors = new ErrorLines(context.terminal());
        return commandLine
                .setExpandAtFiles(false)
                .setAbbreviatedOptionsAllowed(false)
                .setUsageHelpAutoWidth(false)
                .setOut(new java.io.PrintWriter(context.terminal().out(), true))
                .setErr(new java.io.PrintWriter(context.terminal().err(), true))
                .setColorScheme(
                        CommandLine.Help.defaultColorScheme(
                                context.terminal().outIsTerminal()
                                        ? CommandLine.Help.Ansi.ON
                                        : CommandLine.Help.Ansi.OFF))
                .setParameterExceptionHandler(errors)
                .setExecutionExceptionHandler(errors);
    }

    private static Map<String, Class<?>> wanted(String... arguments) {
        String first = arguments.length > 0 ? arguments[0] : "";
        if (COMMANDS.containsKey(first)) {
            return Map.of(first, COMMANDS.get(first));
        }
        return arguments.length == 1 && VERSION.contains(first) ? Map.of() : COMMANDS;
    }

    private static void addHelp(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            command.getCommandSpec()
                    .addOption(
                            OptionSpec.builder("-h", "--help")
                                    .usageHelp(true)
                                    .description("Shows this help.")
                                    .build());
            addHelp(command);
        }
    }
}
