package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Conditions on fields of health checks that rarely fail, on three processes. Printed are the
 * medians of the last round.
 */
@Tag("bench")
class ConditionBenchIT {
    private static final int NODES = 3;
    private static final int HOSTS = 200;
    private static final int ROWS_A_HOST = 50_000;
    private static final int ROWS_A_BATCH = 25;
    private static final int ROWS_A_FAILURE = 50_000;
    private static final int ROUNDS = 4;
    private static final int QUERIES_A_ROUND = 25;
    private static final long STEP_NS = 10_000_000_000L;

    private static final List<String> STATEMENTS =
            List.of(
                    "SELECT * FROM checks WHERE code >= 500",
                    "SELECT * FROM checks WHERE code != 200",
                    "SELECT * FROM checks WHERE code = 500 OR code = 503",
                    "SELECT * FROM checks WHERE ok = false ORDER BY time DESC LIMIT 10",
                    "SELECT last(code) FROM checks WHERE ok = false GROUP BY host",
                    "SELECT count(code) FROM checks WHERE ok = true GROUP BY host",
                    "SELECT mean(ms) FROM checks WHERE ok = true GROUP BY host",
                    "SELECT * FROM checks WHERE code / 100 = 5",
                    "SELECT count(ms) FROM checks WHERE ms < 250 OR ms > 750",
                    IntStream.range(0, 300)
                            .mapToObj(value -> "ms = " + 3 * value)
                            .collect(
                                    Collectors.joining(
                                            " OR ", "SELECT count(ms) FROM checks WHERE ", "")));

    private final Random random = new Random(1);

    @Test
    void tenMillionRowsOfWhichFewHaveFailed(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int row = 0; row < ROWS_A_HOST; row += ROWS_A_BATCH) {
                cluster.mustWrite(1, "d", "all", batch(row));
            }
            for (int round = 1; round <= ROUNDS; round++) {
                for (String statement : STATEMENTS) {
                    QueryTally tally = new QueryTally(cluster, NODES);
                    for (int query = 0; query < QUERIES_A_ROUND; query++) {
                        assertThat(tally.ask(List.of(statement)))
                                .allMatch(answer -> answer.contains("values"));
                    }
                    if (round == ROUNDS) {
                        System.out.printf("%6.1f ms  %.80s%n", tally.median(), statement);
                    }
                }
            }
        }
    }

    private String batch(int firstRow) {
        StringBuilder batch = new StringBuilder();
        for (int row = firstRow; row < firstRow + ROWS_A_BATCH; row++) {
            for (int host = 0; host < HOSTS; host++) {
                boolean ok = random.nextInt(ROWS_A_FAILURE) != 0;
                int code = ok ? 200 : random.nextBoolean() ? 500 : 503;
                batch.append(
                        "checks,host=h%d ok=%b,code=%di,ms=%s %d\n"
                                .formatted(
                                        host,
                                        ok,
                                        code,
                                        random.nextInt(9_999) / 10.0,
                                        row * STEP_NS));
            }
        }
        return batch.toString();
    }
}
