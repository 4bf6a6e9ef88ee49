package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Panels with the short buckets that Grafana asks for, over a shard that is being written: agents
 * send a minute, then the dashboard is refreshed, without a pause. Printed are the medians of the
 * last two hours.
 */
@Tag("bench")
class DashboardBenchIT {
    private static final int HOSTS = 300;
    private static final int STEP = 10;
    private static final int MINUTE = 60;
    private static final int SHOWN = 6 * 3_600;
    private static final int END = 8 * 3_600;

    private static final List<String> PANELS =
            List.of(
                    "SELECT mean(a) FROM m WHERE %s GROUP BY time(20s)",
                    "SELECT max(b) FROM m WHERE %s AND dc = 'd1' GROUP BY time(1m), host",
                    "SELECT mean(*) FROM m WHERE %s AND host = 'h7' GROUP BY time(20s)",
                    "SELECT mean(a), derivative(sum(b)) FROM m WHERE %s GROUP BY time(1m)",
                    "SELECT median(a), percentile(a, 95), percentile(a, 99) FROM m WHERE %s GROUP BY time(5m)",
                    "SELECT top(a, host, 5) FROM m WHERE %s",
                    "SELECT * FROM m WHERE %s GROUP BY host ORDER BY time DESC LIMIT 3");

    @TempDir Path dir;
    private final Random random = new Random(1);
    private final int[][] hundredths = new int[HOSTS][2];

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void measure(int nodes) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, nodes, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            run(cluster, nodes, 0, SHOWN);
            List<QueryTally> panels = run(cluster, nodes, SHOWN, END);
            for (int panel = 0; panel < PANELS.size(); panel++) {
                System.out.printf(
                        "%d nodes %6.1f ms  %s%n",
                        nodes, panels.get(panel).median(), PANELS.get(panel));
            }
        }
    }

    private List<QueryTally> run(DevCluster cluster, int nodes, int from, int to)
            throws IOException {
        List<QueryTally> panels =
                PANELS.stream().map(any -> new QueryTally(cluster, nodes)).toList();
        for (int now = from + MINUTE; now <= to; now += MINUTE) {
            cluster.mustWrite(1, "d", "all", minuteBefore(now));
            String range = "time >= %ds AND time < %ds".formatted(Math.max(0, now - SHOWN), now);
            for (int panel = 0; panel < PANELS.size(); panel++) {
                assertThat(panels.get(panel).ask(List.of(PANELS.get(panel).formatted(range))))
                        .allMatch(answer -> answer.contains("values"));
            }
        }
        return panels;
    }

    private String minuteBefore(int now) {
        StringBuilder lines = new StringBuilder();
        for (int second = now - MINUTE; second < now; second += STEP) {
            for (int host = 0; host < HOSTS; host++) {
                lines.append(
                        "m,dc=d%d,host=h%d a=%s,b=%s %d000000000\n"
                                .formatted(host % 20, host, next(host, 0), next(host, 1), second));
            }
        }
        return lines.toString();
    }

    private double next(int host, int field) {
        hundredths[host][field] += random.nextInt(-50, 51);
        return hundredths[host][field] / 100.0;
    }
}
