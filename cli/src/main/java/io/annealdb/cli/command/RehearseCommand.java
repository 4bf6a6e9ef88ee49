package io.annealdb.cli.command;

import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.dev.Rehearsal;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.wire.light.LightChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Of the launcher, which archives the classes that this loads: those of nodes here, and those of
 * commands in a JVM of their own, which has fewer jars.
 */
@Command(
        name = "rehearse",
        hidden = true,
        description =
                "Archives the classes that nodes and commands load, so that they start faster.")
final class RehearseCommand implements Callable<Integer> {
    /** How the launcher wants that other JVM started: an argument a line. */
    private static final String COMMANDS_JVM = "ANNEAL_REHEARSED";

    private static final List<List<String>> COMMANDS =
            List.of(
                    List.of("status"),
                    List.of("nodes"),
                    List.of("shards"),
                    List.of("hints"),
                    List.of("debts"),
                    List.of("repair", "start", "--wait"),
                    List.of("repair", "list"),
                    List.of("user", "list"),
                    List.of("query", "SHOW DATABASES"),
                    List.of("check"),
                    List.of("status")); // again, of shards that are certified

    private final CommandContext context;

    @Option(names = "--meta", hidden = true, description = "Runs the commands alone, here.")
    private Optional<String> meta = Optional.empty();

    @Option(names = "--tls", hidden = true, description = "Of those commands.")
    private Path tls;

    RehearseCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (meta.isPresent()) {
            runCommands(meta.get(), tls);
        } else {
            parseNodeCommands();
            Rehearsal.run(context, this::startCommands);
        }
        return ExitCode.DONE;
    }

    /** A node that loads a class from outside the archive waits until jars have been opened. */
    private void parseNodeCommands() {
        for (String command : List.of("data", "meta", "dev")) {
            String[] line = {command, "--set", "key=value", "--help"};
            RootCommand.commandLine(context, line).parseArgs(line);
        }
    }

    private void startCommands(String address, Path certificates) throws IOException {
        String jvm = context.environment().getOrDefault(COMMANDS_JVM, "");
        if (jvm.isEmpty()) {
            runCommands(address, certificates);
            return;
        }
        List<String> line = new ArrayList<>(jvm.lines().toList());
        line.addAll(List.of("rehearse", "--meta", address, "--tls", certificates.toString()));
        Process process = new ProcessBuilder(line).inheritIO().start();
        try {
            int exitCode = process.waitFor();
            if (exitCode != ExitCode.DONE) {
                throw new IOException("commands ended with " + exitCode + " while rehearsing");
            }
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while rehearsing", e);
        }
    }

    private void runCommands(String address, Path certificates) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        CommandContext quiet =
                new CommandContext(
                        new Terminal(nowhere, nowhere, false, false, 0, 0, ""),
                        context.input(),
                        Map.of("ANNEAL_META", address),
                        context.clock(),
                        context.random());
        RootCommand.run(quiet, "--version");
        RootCommand.run(quiet, "help");
        for (List<String> command : COMMANDS) {
            List<String> asking = new ArrayList<>(command);
            RootCommand.run(quiet, asking.toArray(String[]::new));
            asking.addAll(List.of("--meta", address, "-o", "json"));
            RootCommand.run(quiet, asking.toArray(String[]::new));
        }
        RootCommand.run(quiet, "status", "--tls", certificates.toString());
        askOften(quiet, address, Optional.empty());
        askOften(quiet, address, Optional.of(certificates));
    }

    /** So many calls load gRPC's own transport, which longer commands need. */
    private static void askOften(CommandContext context, String address, Optional<Path> tls) {
        List<HostPort> metaNodes = List.of(HostPort.parse(address));
        try (ClusterConnection connection =
                ClusterConnection.throughMeta(context, new Caller(tls, ""), metaNodes)) {
            for (int call = 0; call <= LightChannel.CALLS_MAX; call++) {
                connection.meta().status();
            }
        }
    }
}
