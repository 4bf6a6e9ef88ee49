package io.annealdb.cli.command;

import io.annealdb.cli.config.ConfigFile;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.dev.PidFile;
import io.annealdb.cli.node.Hangup;
import io.annealdb.cli.node.LogFormat;
import io.annealdb.cli.node.NodeLogs;
import io.annealdb.cli.node.ServiceManager;
import io.annealdb.cli.node.UntilStopped;
import io.annealdb.data.config.ConfigKey;
import io.annealdb.data.config.ConfigValues;
import io.annealdb.wire.HostName;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What {@code meta} and {@code data} have in common: a configuration, and a process around it. */
final class NodeRun {
    /** Starts the node. */
    interface Start {
        /**
         * @param ended to be called if the node has ended by itself
         */
        Closeable start(Runnable ended) throws IOException;
    }

    @Option(
            names = "--config",
            paramLabel = "F",
            description = "The configuration; anneal config prints one to begin with.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "SECTION.KEY=VALUE",
            description =
                    "Overrides a key of the configuration, so that nodes can share a file; may be"
                            + " repeated.")
    private Map<String, String> set = new LinkedHashMap<>();

    @Option(
            names = "--pid-file",
            paramLabel = "F",
            description = "Keep this process's PID there as long as it runs.")
    private Optional<Path> pidFile = Optional.empty();

    @Option(
            names = "--log-file",
            paramLabel = "F",
            description = "Add the log to this file; else it goes to stderr.")
    private Optional<Path> logFile = Optional.empty();

    @Option(
            names = "--log-format",
            paramLabel = "text|json",
            description = "json: each event is an object in one line (default: text).")
    private LogFormat logFormat = LogFormat.text;

    /**
     * How the node is configured, by its file and on the command line.
     *
     * @param known the keys that there are
     */
    ConfigFile config(List<ConfigKey> known) {
        Path file =
                config.orElseThrow(() ->
                        CommandFailure.wrongUsage(
                                "missing option --config F; anneal config prints a"
                                        + " configuration to begin with."));
        ConfigFile.checked("--set", () -> ConfigValues.of(known, set));
        return ConfigFile.read(file, known).with(set);
    }

    /**
     * Runs the node until SIGTERM, or until it has ended by itself.
     *
     * @param name of the node; empty: the host's
     */
    void untilStopped(CommandContext context, String name, Start node) throws IOException {
        pidFile.ifPresent(NodeRun::requireFree);
        String called = name.isEmpty() ? HostName.own() : name;
        logFile.ifPresentOrElse(
                file -> NodeLogs.toFile(file, logFormat, called),
                () -> NodeLogs.toStderr(logFormat, called));
        Hangup.reopensLog();
        try (UntilStopped running = new UntilStopped(ExitCode.DONE)) {
            if (pidFile.isPresent()) {
                running.run(PidFile.at(pidFile.get()).write()::close);
            }
            running.run(node.start(running::end));
            ServiceManager.ready(context.environment());
            running.await();
        }
    }

    /** A node that was started twice leaves the file to the one that runs. */
    private static void requireFree(Path file) {
        PidFile.at(file)
                .process()
                .ifPresent(running -> {
                    throw CommandFailure.failed(
                            file
                                    + " belongs to a node that runs, PID "
                                    + running.pid()
                                    + ". Stop that one first, or give this one a --pid-file"
                                    + " of its own.");
                });
    }
}
