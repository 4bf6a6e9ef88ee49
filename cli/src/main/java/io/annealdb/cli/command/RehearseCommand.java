package io.annealdb.cli.command;

import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.dev.ChildJava;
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
 *
 * <pre>
 *   nodes in clear ── starts ─▶ nodes with TLS ── starts ─▶ commands, which ask both
 * </pre>
 *
 * Each node loads all classes of the archive. Those of TLS would cost one without it 12 MB, and
 * gain one with it no time; so these nodes run in a JVM that is not recorded.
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

    @Option(names = "--meta", hidden = true, description = "Of the nodes in clear, once they run.")
    private Optional<String> meta = Optional.empty();

    @Option(names = "--tls-meta", hidden = true, description = "Of those with TLS, once they run.")
    private Optional<String> tlsMeta = Optional.empty();

    @Option(names = "--tls", hidden = true, description = "Their certificates.")
    private Path tls;

    RehearseCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (meta.isEmpty()) {
            parseNodeCommands();
            Rehearsal.run(context, (address, _) -> startSecuredNodes(address));
        } else if (tlsMeta.isEmpty()) {
            Rehearsal.runSecured(context, this::startCommands);
        } else {
            runCommands(meta.get(), tlsMeta.get(), tls);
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

    private static void startSecuredNodes(String address) throws IOException {
        List<String> line = new ArrayList<>(ChildJava.withAllJars());
        line.addAll(List.of("rehearse", "--meta", address));
        ChildJava.run(line, "rehearsing with TLS");
    }

    private void startCommands(String tlsAddress, Optional<Path> certificates) throws IOException {
        String jvm = context.environment().get(COMMANDS_JVM);
        List<String> line =
                new ArrayList<>(jvm == null ? ChildJava.withAllJars() : jvm.lines().toList());
        line.addAll(List.of("rehearse", "--meta", meta.orElseThrow(), "--tls-meta", tlsAddress));
        line.addAll(List.of("--tls", certificates.orElseThrow().toString()));
        ChildJava.run(line, "rehearsing commands");
    }

    private void runCommands(String address, String tlsAddress, Path certificates) {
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
        RootCommand.run(quiet, "status", "--meta", tlsAddress, "--tls", certificates.toString());
        askOften(quiet, address, Optional.empty());
        askOften(quiet, tlsAddress, Optional.of(certificates));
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
