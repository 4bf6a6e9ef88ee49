package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How names and single metrics cost with ten times the pods, each of which brings a series to 2,000
 * metrics, on three processes. Printed are the first run, and the median after some more.
 */
@Tag("bench")
class ManySeriesNamesBenchIT {
    private static final int NODES = 3;
    private static final int METRICS = 2_000;
    private static final int PODS_PER_BATCH = 5;
    private static final int RUNS = 15;

    /** Each run has another metric in place of {@code %d}. */
    private static final List<String> STATEMENTS =
            List.of(
                    "SHOW MEASUREMENTS",
                    "SHOW TAG KEYS",
                    "SHOW TAG VALUES WITH KEY = job",
                    "SHOW TAG VALUES WITH KEY = ns",
                    "SHOW TAG VALUES WITH KEY = ns WHERE time > 100s",
                    "SHOW TAG VALUES WITH KEY = job WHERE ns = 'n3'",
                    "SHOW TAG VALUES WITH KEY = pod LIMIT 3",
                    "SELECT * FROM metric_%d WHERE pod = 'p7'",
                    "SELECT mean(value) FROM metric_%d GROUP BY ns");

    @ParameterizedTest
    @ValueSource(ints = {500, 5_000})
    void podsOfTwoThousandMetrics(int pods, @TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int first = 0; first < pods; first += PODS_PER_BATCH) {
                cluster.mustWrite(1, "d", "all", lines(first));
            }
            System.out.printf("%,d series%n", pods * METRICS);
            for (String statement : STATEMENTS) {
                double first = median(cluster, statement, 0, 1);
                median(cluster, statement, 1, RUNS);
                double later = median(cluster, statement, RUNS, 2 * RUNS);
                System.out.printf("%7.1f %7.1f ms  %s%n", first, later, statement);
            }
        }
    }

    private static double median(DevCluster cluster, String statement, int from, int to)
            throws IOException {
        QueryTally tally = new QueryTally(cluster, NODES);
        assertThat(tally.ask(IntStream.range(from, to).mapToObj(statement::formatted).toList()))
                .allMatch(answer -> answer.contains("values"));
        return tally.median();
    }

    /** A pod has its only points in the second of its number. */
    private static String lines(int firstPod) {
        StringBuilder batch = new StringBuilder();
        for (int pod = firstPod; pod < firstPod + PODS_PER_BATCH; pod++) {
            for (int metric = 0; metric < METRICS; metric++) {
                batch.append(
                        "metric_%d,job=j%d,l%d=v%d,ns=n%d,pod=p%d value=1 %6$d000000000\n"
                                .formatted(
                                        metric, metric % 9, metric % 150, pod % 2, pod % 7, pod));
            }
        }
        return batch.toString();
    }
}
