package io.annealdb.cli.command;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.terminal.Screen;
import io.annealdb.cli.terminal.Style;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.data.report.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code --watch}: looks again and again until somebody ends the command. On a terminal each look
 * takes the place of the one before; elsewhere they follow one another.
 */
final class WatchOption extends OptionGroup {
    /**
     * What one look has seen.
     *
     * @param report as JSON has it
     * @param table prints it for people
     * @param exitCode of a command that looks once
     * @param isLast nothing will change any more
     */
    record Look(Object report, Consumer<Terminal> table, int exitCode, boolean isLast) {}

    /** What stands in the place of a look while nobody answers. */
    record Away(String error) {}

    /** Takes the next word only if it is a number: it may be the command's own argument. */
    static final class SecondsMayFollow implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> words,
                CommandSpec command,
                ArgSpec option,
                Map<String, Object> info) {
            if (words.isEmpty() || !words.peek().matches("[0-9]+(\\.[0-9]+)?")) {
                words.push(SECONDS_DEFAULT);
            }
            return false;
        }
    }

    private static final String SECONDS_DEFAULT = "2";
    private static final double SECONDS_MIN = 0.1;

    private final CommandContext context;

    private final OptionSpec watch =
            OptionSpec.builder("--watch")
                    .type(Double.class)
                    .arity("0..1")
                    .preprocessor(new SecondsMayFollow())
                    .paramLabel("SECONDS")
                    .description(
                            "Look again every so many seconds (default: "
                                    + SECONDS_DEFAULT
                                    + ") until Ctrl-C; with -o json a document a line.")
                    .build();

    WatchOption(CommandContext context) {
        this.context = context;
    }

    @Override
    void addTo(CommandSpec command) {
        command.addOption(watch);
    }

    boolean isGiven() {
        return watch.getValue() != null;
    }

    /**
     * Looks once, or for as long as is wanted, and prints what is seen.
     *
     * @return the exit code
     */
    int print(OutputOption output, Supplier<Look> looks) {
        Double seconds = watch.getValue();
        if (seconds == null) {
            Look look = looks.get();
            output.print(look.report(), () -> look.table().accept(context.terminal()));
            return look.exitCode();
        }
        if (seconds < SECONDS_MIN) {
            throw CommandFailure.wrongUsage("--watch is at least " + SECONDS_MIN + " seconds.");
        }
        return watch(output, looks, Duration.ofMillis((long) (seconds * 1_000)));
    }

    private int watch(OutputOption output, Supplier<Look> looks, Duration between) {
        Terminal terminal = context.terminal();
        Screen screen = new Screen(terminal);
        while (true) {
            Look look = look(looks);
            if (output.isJson()) {
                terminal.print(Json.text(look.report()));
            } else if (terminal.outIsTerminal()) {
                screen.draw(lines(look));
            } else {
                lines(look).forEach(terminal.out()::println);
                terminal.print("");
            }
            // Whoever has read it is gone.
            if (look.isLast() || terminal.out().checkError()) {
                return look.exitCode();
            }
            pause(between);
        }
    }

    private static Look look(Supplier<Look> looks) {
        try {
            return looks.get();
        } catch (CommandFailure failure) {
            if (!failure.isAway()) {
                throw failure;
            }
            return new Look(
                    new Away(failure.getMessage()),
                    terminal -> terminal.print(terminal.styled(Style.BAD, failure.getMessage())),
                    failure.exitCode(),
                    false);
        }
    }

    /** The look's table under the time at which it was taken. */
    private List<String> lines(Look look) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Terminal terminal =
                context.terminal()
                        .printingTo(new PrintStream(bytes, false, StandardCharsets.UTF_8));
        look.table().accept(terminal);
        terminal.out().flush();
        List<String> lines = new ArrayList<>();
        String at = Json.timeOf(context.clock().instant().truncatedTo(ChronoUnit.SECONDS));
        lines.add(terminal.styled(Style.DIM, at));
        bytes.toString(StandardCharsets.UTF_8).lines().forEach(lines::add);
        return lines;
    }

    private static void pause(Duration between) {
        try {
            Thread.sleep(between.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("nobody watches any more.");
        }
    }
}
