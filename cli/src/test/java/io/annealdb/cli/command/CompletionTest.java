package io.annealdb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annealdb.cli.cluster.Programs;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Terminals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The scripts that {@code anneal completion} prints. */
class CompletionTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh", "fish"})
    void isAcceptedByItsShell(String shell) throws Exception {
        assumeTrue(Programs.find(shell).isPresent());
        assertThat(run(shell, "-n", script(shell).toString())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh", "fish"})
    void hasEveryCommandWithItsOptions(String shell) throws IOException {
        String script = Files.readString(script(shell));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        CommandContext context =
                new CommandContext(
                        Terminals.plain(nowhere, nowhere),
                        System.in,
                        Map.of(),
                        InstantSource.system(),
                        new Random(1));
        assertKnown(shell, script, "", RootCommand.commandLine(context));
    }

    @Test
    void bashCompletesByIt() throws Exception {
        assumeTrue(Programs.find("bash").isPresent());
        String typed =
                "source "
                        + script("bash")
                        + "; COMP_WORDS=(anneal repair sho); COMP_CWORD=2; COMP_LINE='anneal repair"
                        + " sho'; _complete_anneal 2>/dev/null; echo ${COMPREPLY[@]}";
        assertThat(run("bash", "-c", typed)).isEqualToIgnoringNewLines("show");
    }

    private static void assertKnown(
            String shell, String script, String words, CommandLine command) {
        String part = partOf(shell, script, words);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String name : option.names()) {
                String written =
                        shell.equals("fish")
                                ? name.replaceFirst("^--", "-l ").replaceFirst("^-(?!l )", "-s ")
                                : name;
                assertThat(part).as("%s of anneal%s", name, words).contains(written);
            }
        }
        command.getSubcommands()
                .forEach((name, below) -> {
                    if (!below.getCommandSpec().usageMessage().hidden()) {
                        assertThat(part).as("anneal%s %s", words, name).contains(name);
                        assertKnown(shell, script, words + " " + name, below);
                    }
                });
    }

    /** What a script says of one command. */
    private static String partOf(String shell, String script, String words) {
        if (shell.equals("fish")) {
            return String.join(
                    "\n",
                    script.lines()
                            .filter(line -> line.contains("\"__anneal_at '" + words + "'\""))
                            .toList());
        }
        String function =
                (shell.equals("bash") ? "_picocli_anneal" : "_anneal")
                        + words.replace(" ", "_")
                        + "() {";
        assertThat(script).contains(function);
        int start = script.indexOf(function);
        return script.substring(start, script.indexOf("\n}", start));
    }

    private Path script(String shell) throws IOException {
        CommandLineRun run = CommandLineRun.of("completion", shell);
        assertThat(run.exitCode()).isEqualTo(ExitCode.DONE);
        return Files.writeString(folder.resolve(shell), run.out());
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
