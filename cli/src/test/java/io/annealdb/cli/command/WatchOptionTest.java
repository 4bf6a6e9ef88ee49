package io.annealdb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.command.WatchOption.Look;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

class WatchOptionTest {
    @Command
    static final class Watching {
        @Mixin private WatchOption watch;
        @Mixin private OutputOption output;
        @Parameters private String job;
    }

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(written, true, StandardCharsets.UTF_8);
    private final CommandContext context =
            new CommandContext(
                    Terminals.plain(out, out),
                    System.in,
                    Map.of(),
                    () -> Instant.EPOCH,
                    new Random(1));

    @Test
    void looksUntilNothingChangesWhoeverIsAway() {
        int exitCode =
                run(
                        List.of("--watch", "0.1", "r-1"),
                        () -> look("a", 1, false),
                        () -> {
                            throw CommandFailure.away("nobody answers");
                        },
                        () -> look("b", 3, true));
        assertThat(exitCode).isEqualTo(3);
        assertThat(text())
                .isEqualTo(
                        "1970-01-01T00:00:00Z\na\n\n"
                                + "1970-01-01T00:00:00Z\nnobody answers\n\n"
                                + "1970-01-01T00:00:00Z\nb\n\n");
    }

    @Test
    void jsonIsADocumentALine() {
        run(
                List.of("-o", "json", "--watch=0.1", "r-1"),
                () -> {
                    throw CommandFailure.away("nobody answers");
                },
                () -> look("b", 0, true));
        assertThat(text()).isEqualTo("{\"error\":\"nobody answers\"}\n{\"name\":\"b\"}\n");
    }

    @Test
    void whatFollowsMayBeTheArgumentOfTheCommand() {
        run(List.of("--watch", "r-1"), () -> look("a", 0, true));
        assertThat(text()).contains("a\n");
    }

    @Test
    void looksOnceOtherwise() {
        assertThat(run(List.of("r-1"), () -> look("a", 3, false))).isEqualTo(3);
        assertThat(text()).isEqualTo("a\n");
    }

    @Test
    void whatWillNotPassEndsIt() {
        assertThatThrownBy(() ->
                        run(
                                List.of("r-1", "--watch"),
                                () -> {
                                    throw CommandFailure.failed("no such repair");
                                }))
                .hasMessage("no such repair");
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private int run(List<String> arguments, Supplier<Look>... looks) {
        Watching command = new Watching();
        new CommandLine(command, new CommandFactory(context))
                .parseArgs(arguments.toArray(String[]::new));
        assertThat(command.job).isEqualTo("r-1");
        Deque<Supplier<Look>> next = new ArrayDeque<>(List.of(looks));
        return command.watch.print(command.output, () -> next.remove().get());
    }

    private static Look look(String name, int exitCode, boolean isLast) {
        return new Look(Map.of("name", name), terminal -> terminal.print(name), exitCode, isLast);
    }

    private String text() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
