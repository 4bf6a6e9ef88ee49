package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the variables of dashboards ask, of a year of Prometheus' metrics on three processes; then
 * the same after a delete. Printed are medians, after as many runs that do not count.
 */
@Tag("bench")
class NamesBenchIT {
    private static final int NODES = 3;
    private static final int METRICS = 5_000;
    private static final int WEEKS = 52;
    private static final int METRICS_PER_BATCH = 1_000;
    private static final int RUNS = 15;
    private static final long WEEK_NANOS = 7 * 24 * 3_600_000_000_000L;

    private static final List<String> STATEMENTS =
            List.of(
                    "SHOW TAG VALUES WITH KEY = job",
                    "SHOW TAG VALUES WITH KEY = namespace",
                    "SHOW TAG VALUES WITH KEY = l17",
                    "SHOW TAG VALUES WITH KEY =~ /^l1/",
                    "SHOW TAG VALUES WITH KEY != pod",
                    "SHOW TAG KEYS",
                    "SHOW TAG KEYS FROM /17/",
                    "SHOW FIELD KEYS");

    @Test
    void aYearOfFiveThousandMetrics(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int week = 0; week < WEEKS; week++) {
                for (int first = 0; first < METRICS; first += METRICS_PER_BATCH) {
                    cluster.mustWrite(1, "d", "all", lines(week, first));
                }
            }
            run(cluster);
            cluster.query(1, "d", "DROP MEASUREMENT metric_18_total");
            System.out.println("after DROP MEASUREMENT:");
            run(cluster);
        }
    }

    private static void run(DevCluster cluster) throws IOException {
        for (String statement : STATEMENTS) {
            List<String> runs = Collections.nCopies(RUNS, statement);
            new QueryTally(cluster, NODES).ask(runs);
            QueryTally tally = new QueryTally(cluster, NODES);
            assertThat(tally.ask(runs)).allMatch(answer -> answer.contains("values"));
            System.out.printf("%6.1f ms  %s%n", tally.median(), statement);
        }
    }

    /** Two metrics in three have new pods each week. */
    private static String lines(int week, int firstMetric) {
        StringBuilder batch = new StringBuilder();
        for (int metric = firstMetric; metric < firstMetric + METRICS_PER_BATCH; metric++) {
            int pods = metric % 100 == 0 ? 100 : 1 + metric % 12;
            for (int pod = 0; pod < pods; pod++) {
                batch.append(
                        "metric_%d_total,__name__=metric_%1$d_total,job=j%d,l%d=v%d,namespace=ns%d,pod=app%d-%d value=1 %d\n"
                                .formatted(
                                        metric,
                                        metric % 9,
                                        metric % 150,
                                        pod % 2,
                                        pod % 6,
                                        pod,
                                        metric % 3 == 0 ? 0 : week,
                                        week * WEEK_NANOS));
            }
        }
        return batch.toString();
    }
}
