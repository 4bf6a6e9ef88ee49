package io.annealdb.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class NodeLogsTest {
    @TempDir Path dir;

    /** Another test may be the first to log, at the same time. */
    @BeforeEach
    void awaitLogging() {
        await().until(() -> LoggerFactory.getILoggerFactory() instanceof LoggerContext);
    }

    @Test
    void theLogGoesOnInANewFile() throws IOException {
        Path log = dir.resolve("data.log");
        Path rotated = dir.resolve("data.log.1");
        NodeLogs.toFile(log, LogFormat.text, "data-1");
        Logger logger = LoggerFactory.getLogger(NodeLogsTest.class);
        logger.info("before");
        Files.move(log, rotated);
        logger.info("meanwhile");
        Hangup.reopensLog();
        new ProcessBuilder("kill", "-HUP", "" + ProcessHandle.current().pid()).start();
        await().until(() -> Files.exists(log) && Files.size(log) > 0);
        logger.info("after");
        assertThat(Files.readString(rotated)).contains("before", "meanwhile");
        assertThat(Files.readString(log)).contains("SIGHUP", "after");
    }

    @Test
    void aThreadThatDiesIsLoggedInTheFormatOfTheLog() throws Exception {
        Path log = dir.resolve("data.log");
        NodeLogs.toFile(log, LogFormat.json, "data-1");

        Thread.ofPlatform()
                .name("failing")
                .start(() -> {
                    throw new IllegalStateException("broken");
                })
                .join();

        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains("failing has died"))
                .singleElement()
                .asString()
                .startsWith("{")
                .contains("IllegalStateException: broken");
    }

    @Test
    void aLogThatCannotBeWrittenEndsTheStart() {
        assertThatThrownBy(() -> NodeLogs.toFile(dir, LogFormat.text, "data-1"))
                .hasMessageContaining(dir + " cannot be written");
    }

    @AfterEach
    void logNothing() {
        Thread.setDefaultUncaughtExceptionHandler(null);
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
    }
}
