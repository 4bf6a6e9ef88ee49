package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Short queries on four processes beside one, from the first ones until all is compiled. Printed
 * are the median time, and the CPU of all data nodes with their compilers. One replication factor:
 * {@code -Dreplication=1}.
 */
@Tag("bench")
class ShortQueryBenchIT {
    private static final int HOSTS = 100;
    private static final int FIELDS = 10;
    private static final int HOUR = 3_600;
    private static final int SECONDS = 72 * HOUR;
    private static final int STEP = 10;
    private static final int BATCH_STEPS = 50;

    /** Queries of each type in each round. */
    private static final List<Integer> ROUNDS = List.of(30, 1_000, 1_000, 12_000, 2_000);

    /** The clusters take turns after so many queries: a machine's speed changes within seconds. */
    private static final int TURN = 100;

    @TempDir Path dir;
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3"})
    void measure(String replication) throws IOException {
        assumeTrue(replication.equals(System.getProperty("replication", replication)));
        try (DevCluster one = DevCluster.forBench(dir.resolve("one"), 1, 1, "--replication", "1");
                DevCluster four =
                        DevCluster.forBench(
                                dir.resolve("four"), 4, 1, "--replication", replication)) {
            load(one);
            load(four);
            awaitIdle(new QueryTally(one, 1));
            awaitIdle(new QueryTally(four, 4));
            int before = 0;
            for (int count : ROUNDS) {
                System.out.printf(
                        "replication %s, %,d of each type after %,d%n", replication, count, before);
                compare("single-groupby-1-1-1", count, () -> ofOneHost(1, 1, "1m"), one, four);
                compare("cpu-max-all-1", count, () -> ofOneHost(FIELDS, 8, "1h"), one, four);
                compare(
                        "lastpoint",
                        count,
                        () -> "SELECT * FROM cpu GROUP BY host ORDER BY time DESC LIMIT 1",
                        one,
                        four);
                before += count;
            }
        }
    }

    private static void load(DevCluster cluster) {
        cluster.query(1, "", "CREATE DATABASE d");
        Random steps = new Random(1);
        int[][] values = new int[HOSTS][FIELDS];
        StringBuilder lines = new StringBuilder();
        for (int second = STEP; second <= SECONDS; second += STEP) {
            for (int host = 0; host < HOSTS; host++) {
                lines.append("cpu,host=h").append(host).append(",region=r").append(host % 9);
                for (int field = 0; field < FIELDS; field++) {
                    values[host][field] += steps.nextInt(-1, 2);
                    lines.append(field == 0 ? " f" : ",f").append(field).append('=');
                    lines.append(values[host][field]).append('i');
                }
                lines.append(' ').append(second).append("000000000\n");
            }
            if (second % (STEP * BATCH_STEPS) == 0 || second == SECONDS) {
                cluster.mustWrite(1, "d", "all", lines.toString());
                lines.setLength(0);
            }
        }
    }

    /** Flushes, merges and the warm-up follow a load, with pauses of up to 15 s between them. */
    private static void awaitIdle(QueryTally cluster) {
        Duration pause = Duration.ofSeconds(20);
        long before;
        do {
            before = cluster.cpuMillis();
            Uninterruptibles.sleepUninterruptibly(pause);
        } while (cluster.cpuMillis() - before > cluster.nodes * pause.toMillis() / 10);
    }

    private String ofOneHost(int fields, int hours, String interval) {
        String calls =
                IntStream.range(0, fields)
                        .mapToObj("max(f%d)"::formatted)
                        .collect(Collectors.joining(", "));
        int start = random.nextInt(SECONDS - hours * HOUR);
        return "SELECT %s FROM cpu WHERE host = 'h%d' AND time >= %ds AND time < %ds GROUP BY time(%s)"
                .formatted(calls, random.nextInt(HOSTS), start, start + hours * HOUR, interval);
    }

    private static void compare(
            String type, int count, Supplier<String> statement, DevCluster one, DevCluster four)
            throws IOException {
        QueryTally alone = new QueryTally(one, 1);
        QueryTally together = new QueryTally(four, 4);
        for (List<String> turn :
                Lists.partition(Stream.generate(statement).limit(count).toList(), TURN)) {
            assertThat(alone.ask(turn))
                    .allMatch(answer -> answer.contains("values"))
                    .isEqualTo(together.ask(turn));
        }
        double cpu = alone.cpuMillis();
        System.out.printf(
                "  %-21s one node %.2f ms, %.2f CPU-ms; four nodes %.1f times that time, %.1f times that CPU%n",
                type,
                alone.median(),
                cpu / count,
                together.median() / alone.median(),
                together.cpuMillis() / cpu);
    }
}
