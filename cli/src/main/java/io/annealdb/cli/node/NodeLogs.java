package io.annealdb.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.annealdb.cli.context.CommandFailure;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * Where nodes log. Commands that run none print no logs at all: {@link SilentLogging} has it so
 * until one of these is called.
 */
public final class NodeLogs {
    private NodeLogs() {}

    /**
     * One node a process, its log on stderr: a service manager keeps it.
     *
     * @param node its name
     */
    public static void toStderr(LogFormat format, String node) {
        LoggerContext context = context();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setTarget("System.err");
        install(context, started(context, console, format, node));
    }

    /** One node a process, its log added to a file. */
    public static void toFile(Path file, LogFormat format, String node) {
        LoggerContext context = context();
        install(context, file(context, file, format, node));
    }

    /** Begins the file of the one node again, if somebody has moved it away; no line is lost. */
    static void reopen() {
        root((LoggerContext) LoggerFactory.getILoggerFactory())
                .iteratorForAppenders()
                .forEachRemaining(appender -> {
                    if (appender instanceof FileAppender<ILoggingEvent> file) {
                        reopen(file);
                    }
                });
    }

    private static void reopen(FileAppender<ILoggingEvent> appender) {
        try {
            appender.openFile(appender.getFile());
        } catch (IOException e) {
            LoggerFactory.getLogger(NodeLogs.class)
                    .warn(
                            "The log {} cannot be opened again: {}. It goes on in the file that was"
                                    + " open.",
                            appender.getFile(),
                            e.toString());
        }
    }

    /**
     * Several nodes in this process, a file {@code <node>.log} for each: what a thread says is of
     * the node by whose name its thread group is called, or of the main node if there is none.
     */
    public static void byNode(Path folder, String mainNode) {
        LoggerContext logging = context();
        Map<String, Appender<ILoggingEvent>> files = new ConcurrentHashMap<>();
        AppenderBase<ILoggingEvent> byGroup =
                new AppenderBase<>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        files.computeIfAbsent(
                                        NodeThreads.currentNode().orElse(mainNode),
                                        node ->
                                                file(
                                                        logging,
                                                        folder.resolve(node + ".log"),
                                                        LogFormat.text,
                                                        node))
                                .doAppend(event);
                    }
                };
        byGroup.setContext(logging);
        byGroup.start();
        install(logging, byGroup);
    }

    private static LoggerContext context() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        return context;
    }

    private static FileAppender<ILoggingEvent> file(
            LoggerContext context, Path file, LogFormat format, String node) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            // Logback would log nothing, and not say why.
            new FileOutputStream(file.toFile(), true).close();
        } catch (IOException e) {
            throw CommandFailure.failed(
                    "the log " + file + " cannot be written: " + e.getMessage() + ".");
        }
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setFile(file.toString());
        appender.setAppend(true);
        return started(context, appender, format, node);
    }

    private static <A extends OutputStreamAppender<ILoggingEvent>> A started(
            LoggerContext context, A appender, LogFormat format, String node) {
        Encoder<ILoggingEvent> encoder = format.encoder(node);
        encoder.setContext(context);
        encoder.start();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    private static void install(LoggerContext context, Appender<ILoggingEvent> appender) {
        Logger root = root(context);
        root.setLevel(Level.INFO);
        root.addAppender(appender);
        SilentLogging.quietLibraries(context);
        JulForwarding.install();
        Thread.setDefaultUncaughtExceptionHandler(NodeLogs::uncaught);
    }

    /** Java would print it to stderr, not in the log's file and format. */
    private static void uncaught(Thread thread, Throwable cause) {
        LoggerFactory.getLogger(NodeLogs.class)
                .error(
                        "The thread {} has died. This is a bug in AnnealDB, please report it.",
                        thread.getName(),
                        cause);
    }

    private static Logger root(LoggerContext context) {
        return context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }
}
