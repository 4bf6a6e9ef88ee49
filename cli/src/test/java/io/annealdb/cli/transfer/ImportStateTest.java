package io.annealdb.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.transfer.lines.MemoryTally;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportStateTest {
    @TempDir private Path folder;

    private ImportState open() throws IOException {
        return ImportState.open(folder.resolve("state"));
    }

    private static void add(Tally tally, long seed, int values) throws IOException {
        var random = new Random(seed);
        for (int i = 0; i < values; i++) {
            var name =
                    new Tally.Name(
                            "db", random.nextBoolean() ? "" : "rp", "mé" + random.nextInt(100));
            tally.day(name, random.nextLong(-500 * Tally.DAY, 500 * Tally.DAY))
                    .add(FieldType.INTEGER, random.nextInt(-99, 99));
        }
    }

    private static List<String> days(Stream<Tally.Measurement> sorted) {
        return sorted.flatMap(each ->
                        each.days().entrySet().stream()
                                .map(day ->
                                        each.name().policy()
                                                + "."
                                                + each.name().measurement()
                                                + " "
                                                + day.getKey()
                                                + " "
                                                + day.getValue().values()
                                                + " "
                                                + day.getValue().sum()
                                                + " "
                                                + day.getValue().size()))
                .toList();
    }

    private static List<String> expected(int values, long... seeds) throws IOException {
        var all = new MemoryTally();
        for (long seed : seeds) {
            add(all, seed, values);
        }
        return days(all.sorted());
    }

    private static void store(ImportState state, long part) throws IOException {
        add(state.tally(), part, 100);
        state.finished(Map.of(part, 0L), state.tally().flush());
    }

    @Test
    void daysBeyondTheirShareOfTheHeapGoToDiskInTheMiddleOfAPart() throws IOException {
        try (var state = open()) {
            add(state.tally(), 1, 250_000);

            assertThat(Files.size(folder.resolve("state.days"))).isGreaterThan(2 << 20);
            assertThat(days(state.tally().sorted())).isEqualTo(expected(250_000, 1));
        }
    }

    @Test
    void whatWasReadAfterTheLastStoredPartIsNotCountedTwice() throws IOException {
        try (var state = open()) {
            add(state.tally(), 1, 100);
            var end = state.tally().flush();
            add(state.tally(), 2, 100);
            state.tally().flush();
            state.finished(Map.of(1L, 0L), end);
        }
        try (var state = open()) {
            assertThat(state.isDone(2)).isFalse();
            store(state, 2);
        }
        try (var state = open()) {
            assertThat(days(state.tally().sorted())).isEqualTo(expected(100, 1, 2));
        }
    }

    @Test
    void withCountsThatAreCutShortOrDamagedItBeginsAnew() throws IOException {
        for (boolean cut : new boolean[] {true, false}) {
            try (var state = open()) {
                store(state, 1);
            }
            byte[] bytes = Files.readAllBytes(folder.resolve("state.days"));
            bytes[bytes.length - 1] ^= 1;
            Files.write(folder.resolve("state.days"), cut ? Arrays.copyOf(bytes, 9) : bytes);

            try (var state = open()) {
                assertThat(state.isDone(1)).isFalse();
                store(state, 2);
                assertThat(days(state.tally().sorted())).isEqualTo(expected(100, 2));
                state.forget();
            }
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void aStateOfVersion1GoesOn() throws IOException {
        Files.writeString(
                folder.resolve("state"),
                """
                {"parts":{"7":0},"damaged":[],"refused":[],"days":[["db","rp","cpu",-3,2,1.5,2.5]]}
                """);
        try (var state = open()) {
            state.finished(Map.of(8L, 0L), state.tally().flush());
        }
        try (var state = open()) {
            assertThat(state.isDone(7)).isTrue();
            assertThat(days(state.tally().sorted())).containsExactly("rp.cpu -3 2 1.5 2.5");
        }
    }

    @Test
    void aSecondImportWithTheSameStateLeavesThatOfTheFirstAlone() throws IOException {
        try (var first = open()) {
            store(first, 1);
            try (var second = open()) {
                assertThat(second.isDone(1)).isFalse();
                store(second, 2);
                assertThat(days(second.tally().sorted())).isEqualTo(expected(100, 2));
                second.forget();
            }
        }
        try (var state = open()) {
            assertThat(days(state.tally().sorted())).isEqualTo(expected(100, 1));
            state.forget();
        }
        assertThat(folder).isEmptyDirectory();
    }
}
