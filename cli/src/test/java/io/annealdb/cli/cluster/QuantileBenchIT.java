package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Quantiles and distinct values of latencies, which never repeat, beside their mean, on three
 * processes. Printed are the medians of the last round.
 */
@Tag("bench")
class QuantileBenchIT {
    private static final int NODES = 3;
    private static final int HOSTS = 1_000;
    private static final int TIMES = 8_640;
    private static final int TIMES_A_BATCH = 5;
    private static final int ROUNDS = 3;
    private static final int RUNS = 5;

    private static final List<String> CALLS =
            List.of(
                    "mean(v)",
                    "percentile(v, 95)",
                    "median(v)",
                    "median(v), percentile(v, 90), percentile(v, 95), percentile(v, 99)",
                    "mode(v)",
                    "count(distinct(v))");
    private static final List<String> GROUPS =
            List.of("time(1h)", "time(1h), host", "time(5m), host", "time(5m), dc", "time(1m), dc");

    @Test
    void aDayOfAThousandHosts(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            load(cluster);
            for (int round = 1; round <= ROUNDS; round++) {
                for (String groups : GROUPS) {
                    StringBuilder line = new StringBuilder();
                    for (String call : CALLS) {
                        line.append("%s %4.0f ms  ".formatted(call, time(cluster, call, groups)));
                    }
                    if (round == ROUNDS) {
                        System.out.println(line + "by " + groups);
                    }
                }
            }
        }
    }

    private static void load(DevCluster cluster) {
        cluster.query(1, "", "CREATE DATABASE d");
        Random random = new Random(1);
        double[] levels = random.doubles(HOSTS, 0, 50).toArray();
        StringBuilder batch = new StringBuilder();
        for (int time = 0; time < TIMES; time++) {
            for (int host = 0; host < HOSTS; host++) {
                batch.append("latency,dc=d" + host % 4 + ",host=h" + host)
                        .append(" v=" + (levels[host] + 10 * random.nextExponential()))
                        .append(" " + TimeUnit.SECONDS.toNanos(10L * time) + "\n");
            }
            if ((time + 1) % TIMES_A_BATCH == 0) {
                cluster.mustWrite(1, "d", "all", batch.toString());
                batch.setLength(0);
            }
        }
    }

    private static double time(DevCluster cluster, String call, String groups) throws IOException {
        String statement =
                "SELECT %s FROM latency WHERE time >= 0 AND time < 1d GROUP BY %s"
                        .formatted(call, groups);
        QueryTally tally = new QueryTally(cluster, NODES);
        for (int run = 0; run < RUNS; run++) {
            assertThat(tally.ask(List.of(statement))).allMatch(answer -> answer.contains("values"));
        }
        return tally.median();
    }
}
