package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A year of Prometheus' metrics as the fields of one measurement, as Telegraf's {@code
 * metric_version = 2} writes them, on three processes. Each week one family of metrics in a hundred
 * is replaced. Printed are medians, after as many runs that do not count.
 */
@Tag("bench")
class FieldsBenchIT {
    private static final int NODES = 3;
    private static final int WEEKS = 52;
    private static final int HOSTS = 3;
    private static final int RUNS = 50;
    private static final long WEEK_NANOS = 7 * 24 * 3_600_000_000_000L;

    /** Of a family that is there in all weeks. */
    private static final List<String> STATEMENTS =
            List.of(
                    "SELECT mean(f%d_0) FROM prometheus WHERE time >= 51w GROUP BY host",
                    "SELECT f%d_0 FROM prometheus WHERE host = 'h1'",
                    "SELECT max(f%d_0) FROM prometheus GROUP BY host",
                    "SELECT max(f%d_0) FROM /^prometheus$/ GROUP BY host",
                    "SELECT /^f%d_/ FROM prometheus WHERE host = 'h1'",
                    "SELECT * FROM prometheus WHERE l0 = 'v%d' LIMIT 3",
                    "SHOW FIELD KEYS");

    @ParameterizedTest
    @ValueSource(ints = {400, 4_000})
    void aYearOfFamiliesWithFiveFieldsEach(int families, @TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int week = 0; week < WEEKS; week++) {
                cluster.mustWrite(1, "d", "all", lines(week, families));
            }
            System.out.printf("%d fields a week:%n", 5 * families);
            for (String form : STATEMENTS) {
                String statement = form.formatted(families / 4 * 3);
                List<String> runs = Collections.nCopies(RUNS, statement);
                new QueryTally(cluster, NODES).ask(runs);
                QueryTally tally = new QueryTally(cluster, NODES);
                assertThat(tally.ask(runs)).allMatch(answer -> answer.contains("values"));
                System.out.printf("%7.1f ms  %s%n", tally.median(), statement);
            }
        }
    }

    private static String lines(int week, int families) {
        StringBuilder batch = new StringBuilder();
        int first = week * families / 100;
        for (int family = first; family < first + families; family++) {
            for (int host = 0; host < HOSTS; host++) {
                batch.append(
                        "prometheus,host=h%d,job=j%d,l%d=v%d "
                                .formatted(host, family % 20, family % 50, family));
                for (int field = 0; field <= family % 9; field++) {
                    batch.append(
                            "%sf%d_%d=%d".formatted(field > 0 ? "," : "", family, field, week));
                }
                batch.append(' ').append(week * WEEK_NANOS).append('\n');
            }
        }
        return batch.toString();
    }
}
