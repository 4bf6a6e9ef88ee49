package io.annealdb.cli.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How costs grow with series, measurements, weeks, points and nodes: each set at one size and at
 * ten times of it, in a cluster of real processes. Printed are the load, what data-1 takes in
 * memory, how long it needs to answer again after kill -9, and the fastest of five times for each
 * query. One set: {@code -Dgrowth=pods}; one shape: {@code -Dnodes=3 -Dreplication=1 -Dweeks=52}.
 *
 * <p>With {@code -Dbeside=http://127.0.0.1:8086} that server has its turn after each set, and each
 * of its answers is compared. {@code -Dbeside.options} follow the name of its database.
 */
@Tag("bench")
class GrowthBenchIT {
    private static final long SECOND = 1_000_000_000;
    private static final long WEEK = 7 * 24 * 3600 * SECOND;
    private static final long T0 = 1_700_000_000_000_000_000L;
    private static final int LINES = 10_000;
    private static final int TIMES = 5;

    /** Some servers show new series only after a flush of their index. */
    private static final Duration UNTIL_VISIBLE = Duration.ofSeconds(5);

    private static final List<String> QUERIES =
            List.of(
                    "SHOW SERIES CARDINALITY",
                    "SHOW MEASUREMENTS",
                    "SHOW FIELD KEYS",
                    "SHOW TAG VALUES WITH KEY = pod LIMIT 3",
                    "SELECT v FROM m1 WHERE pod = 'p0'",
                    "SELECT mean(v) FROM m1 GROUP BY host",
                    "SELECT last(v) FROM /m1.*/",
                    "SELECT v FROM /m1.*/ WHERE pod = 'p0'",
                    "SHOW TAG VALUES WITH KEY = pod WHERE host = 'h0'",
                    "SELECT * FROM m1 ORDER BY time DESC LIMIT 5",
                    "SELECT last(v) FROM m1 GROUP BY host");

    @TempDir Path dir;
    private final Map<String, String> answers = new HashMap<>();

    /**
     * @param series of each measurement
     * @param weeks so many shard groups
     * @param points of each series in each week, a second apart
     */
    @ParameterizedTest
    @CsvSource({
        "pods, 1, 1, 1, 100000, 1, 1",
        "pods, 1, 1, 1, 1000000, 1, 1",
        "churn, 3, 1, 1, 40000, 5, 1",
        "churn, 3, 1, 1, 40000, 50, 1",
        "prometheus, 1, 1, 500, 1, 52, 1",
        "prometheus, 1, 1, 5000, 1, 52, 1",
        "prometheus, 1, 1, 500, 1, 520, 1",
        "cluster, 3, 1, 500, 1, 52, 1",
        "cluster, 3, 1, 500, 1, 520, 1",
        "cluster, 4, 2, 500, 1, 52, 1",
        "cluster, 3, 3, 5000, 1, 52, 1",
        "hosts, 1, 1, 1, 1000, 12, 40",
        "hosts, 1, 1, 1, 1000, 12, 400",
        "hosts, 3, 1, 1, 1000, 12, 40",
        "hosts, 10, 1, 1, 1000, 12, 40",
    })
    void measure(
            String set, int nodes, int copies, int measurements, int series, int weeks, int points)
            throws Exception {
        if (!isChosen("growth", set)
                || !isChosen("nodes", nodes)
                || !isChosen("replication", copies)
                || !isChosen("weeks", weeks)) {
            return;
        }
        Consumer<Consumer<String>> load =
                writer -> load(writer, measurements, series, weeks, points, set.equals("churn"));
        try (DevCluster cluster =
                DevCluster.forBench(dir, nodes, 1, "--replication", "" + copies)) {
            cluster.query(1, "", "CREATE DATABASE d");
            long begin = System.nanoTime();
            load.accept(lines -> cluster.mustWrite(1, "d", "quorum", lines));
            System.out.printf(
                    "%s: %d nodes, replication %d, %,d measurements of %,d series, %d weeks of %d points%n"
                            + "  load %.1f s, %d MB%n",
                    set,
                    nodes,
                    copies,
                    measurements,
                    series,
                    weeks,
                    points,
                    seconds(begin),
                    peakMegabytes(cluster));
            for (String query : QUERIES) {
                double least = fastest(() -> answers.put(query, ask(cluster, query)));
                System.out.printf("  %.3f s  %s%n", least, query);
            }
            cluster.kill("data-1");
            begin = System.nanoTime();
            cluster.startNode("data-1");
            ask(cluster, QUERIES.get(4));
            System.out.printf("  %.1f s  start after kill -9%n", seconds(begin));
        }
        String beside = System.getProperty("beside");
        if (beside != null) {
            measureOther(beside, load);
        }
    }

    private static boolean isChosen(String property, Object value) {
        return value.toString().equals(System.getProperty(property, value.toString()));
    }

    private void measureOther(String url, Consumer<Consumer<String>> load) {
        try (OtherServer other = new OtherServer(url, System.getProperty("beside.options", ""))) {
            long begin = System.nanoTime();
            load.accept(other::write);
            System.out.printf("beside %s%n  load %.1f s%n", url, seconds(begin));
            Uninterruptibles.sleepUninterruptibly(UNTIL_VISIBLE);
            for (String query : QUERIES) {
                Optional<String> answer = other.query(query);
                if (answer.isEmpty()) {
                    System.out.printf("  over %d s  %s%n", OtherServer.TIMEOUT.toSeconds(), query);
                    continue;
                }
                double least = fastest(() -> other.query(query));
                boolean equal = answer.get().strip().equals(answers.get(query).strip());
                System.out.printf(
                        "  %.3f s  %s%s%n", least, query, equal ? "" : "  (another answer)");
            }
        }
    }

    private static double fastest(Runnable work) {
        double least = Double.MAX_VALUE;
        for (int i = 0; i < TIMES; i++) {
            long begin = System.nanoTime();
            work.run();
            least = Math.min(least, seconds(begin));
        }
        return least;
    }

    private static void load(
            Consumer<String> writer,
            int measurements,
            int series,
            int weeks,
            int points,
            boolean newEachWeek) {
        List<String> lines = new ArrayList<>();
        for (int point = 0; point < weeks * points; point++) {
            long time = T0 + point / points * WEEK + point % points * SECOND;
            String week = newEachWeek && point >= points ? "-" + point / points : "";
            for (int m = 1; m <= measurements; m++) {
                for (int pod = 0; pod < series; pod++) {
                    lines.add(
                            "m%d,host=h%d,pod=p%d%s v=%d.5 %d"
                                    .formatted(m, pod % 50, pod, week, pod % 100, time));
                    if (lines.size() == LINES) {
                        write(writer, lines);
                    }
                }
            }
        }
        write(writer, lines);
    }

    private static void write(Consumer<String> writer, List<String> lines) {
        if (!lines.isEmpty()) {
            writer.accept(String.join("\n", lines));
            lines.clear();
        }
    }

    private static String ask(DevCluster cluster, String query) {
        DevCluster.Reply reply = cluster.query(1, "d", query);
        if (reply.status() != 200 || reply.body().contains("\"error\"")) {
            throw new AssertionError(query + ": " + reply);
        }
        return reply.body();
    }

    private static double seconds(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }

    private static long peakMegabytes(DevCluster cluster) throws Exception {
        return Files.readAllLines(Path.of("/proc", "" + cluster.pid("data-1"), "status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .findFirst()
                .orElse(0);
    }
}
