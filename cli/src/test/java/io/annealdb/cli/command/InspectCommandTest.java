package io.annealdb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code anneal inspect}, on the folder of an engine that runs. */
class InspectCommandTest {
    @TempDir private Path folder;
    private LocalEngine engine;
    private Path shard;

    @BeforeEach
    void writeSomething() throws IOException {
        engine =
                TestEngine.open(
                        new FileDirectory(folder), EngineOptions.small(), new StepScheduler());
        Shard written = engine.openOrCreate(TestEngine.SPEC);
        RandomRows rows = new RandomRows(new Random(1));
        written.store(rows.mixed(50));
        written.flush();
        written.store(rows.mixed(50));
        shard = folder.resolve("data/nab/autogen/7");
    }

    @AfterEach
    void close() throws IOException {
        engine.close();
    }

    private static CommandLineRun inspect(Path path, String... more) {
        return CommandLineRun.of(
                Stream.concat(Stream.of("inspect", path.toString()), Stream.of(more))
                        .toArray(String[]::new));
    }

    private Path blockFile() throws IOException {
        try (Stream<Path> files = Files.list(shard)) {
            return files.filter(path -> path.toString().endsWith(".block")).findFirst().get();
        }
    }

    @Test
    void aWholeFolderIsExitCodeZeroAndEachFileIsNamed() throws IOException {
        Files.createDirectories(folder.resolve("hh/unassigned"));
        CommandLineRun all = inspect(folder);
        assertThat(all.exitCode()).as(all.out()).isEqualTo(ExitCode.DONE);
        assertThat(all.out())
                .contains(blockFile().toString(), "block file, version 2", "series.log")
                .containsPattern("\nwhole: \\d+ files, ");
        JsonNode one = inspect(blockFile(), "-o", "json").json();
        assertThat(one.get("whole").asBoolean()).isTrue();
        assertThat(one.at("/files/0/kind").asText()).isEqualTo("block file");
        assertThat(one.at("/files/0/version").asInt()).isEqualTo(2);
        assertThat(one.at("/files/0/bytes").asLong()).isEqualTo(Files.size(blockFile()));
        assertThat(one.at("/files/0/holds/start").asText()).startsWith("1970-01-01T00:00:00");
        assertThat(one.at("/files/0/advice").isNull()).isTrue();
    }

    @Test
    void aShardIsBothItsFolders() {
        JsonNode found = inspect(shard, "-o", "json").json();
        assertThat(found.get("files").findValuesAsText("kind"))
                .contains("manifest", "block file", "deletes", "log segment");
    }

    @Test
    void damageIsExitCodeOneAndNamesFileBlockAndWhatToDo() throws IOException {
        byte[] bytes = Files.readAllBytes(blockFile());
        bytes[20] ^= 4;
        Files.write(blockFile(), bytes);

        CommandLineRun table = inspect(shard);
        assertThat(table.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(table.out())
                .contains(blockFile() + "\n", "DAMAGED", "damage: block 0 (bytes 6 to ")
                .contains("damaged: 1 of ", "anneal repair start --shard 7 --wait");
        CommandLineRun json = inspect(blockFile(), "-o", "json");
        assertThat(json.exitCode()).isEqualTo(ExitCode.FAILED);
        JsonNode block = json.json().at("/files/0/damage/0");
        assertThat(block.get("block").asInt()).isZero();
        assertThat(block.get("offset").asLong()).isEqualTo(6);
        assertThat(block.get("series").asText()).startsWith("cpu,host=");
        assertThat(block.has("start")).isTrue();
    }

    @Test
    void whatIsNotThereOrNotOursIsWrongUsage() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "a text");
        for (Path path : new Path[] {folder.resolve("nothing"), text}) {
            CommandLineRun run = inspect(path, "-o", "json");
            assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
            assertThat(run.out()).isEmpty();
            assertThat(run.err().lines()).hasSize(1);
            assertThat(run.err()).contains(path.toString());
        }
    }

    @Test
    void aShardThatWasCopiedElsewhereIsWhole(@TempDir Path elsewhere) throws IOException {
        Path copy = Files.createDirectory(elsewhere.resolve("7"));
        try (Stream<Path> files = Files.list(shard)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        assertThat(inspect(copy).exitCode()).isZero();
    }
}
