package io.annealdb.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepairTableTest {
    /** One shard is done, and so many wait. */
    private static List<String> lines(String id, int waiting) {
        List<RepairReport.Shard> shards =
                IntStream.rangeClosed(0, waiting)
                        .mapToObj(at -> shard(at, at == 0 ? "verified" : "planned"))
                        .toList();
        RepairReport.Totals totals = new RepairReport.Totals(0, 0, 0, 0, 0);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(written, true, StandardCharsets.UTF_8);
        RepairTable.print(
                new RepairReport(
                        id,
                        id == null ? "planned" : "running",
                        null,
                        null,
                        null,
                        false,
                        null,
                        shards,
                        totals,
                        null,
                        null),
                new Terminal(out, out, false, false, 200, 24, ""));
        return written.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static RepairReport.Shard shard(long id, String state) {
        RepairReport.Hop hop =
                new RepairReport.Hop(
                        "data-1", "data-2", state, 0, 0, 0, 0, 0, 0, false, 0, 0, 0, 0, 0, 0, null);
        return new RepairReport.Shard(
                id, "data-1", List.of(hop), false, null, List.of(), null, null, null);
    }

    @Test
    void manyShardsThatHaveNotBegunAreCounted() {
        assertThat(lines("r-1", 1500))
                .contains("1,500 shards have not begun; -o json lists them")
                .filteredOn(line -> line.contains("data-1"))
                .singleElement()
                .asString()
                .contains("verified");
    }

    @Test
    void aFewAreListedAndSoAreAllOfAPlan() {
        assertThat(lines("r-1", 20)).filteredOn(line -> line.contains("data-1")).hasSize(21);
        assertThat(lines(null, 100)).filteredOn(line -> line.contains("data-1")).hasSize(101);
    }
}
