package io.annealdb.cli.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Few series with very many fields or points, two million values of each kind: two nodes as
 * processes, without hints, of which one misses every other write of the second half.
 */
@Tag("bench")
class LongSeriesBenchIT {
    private static final int WRITES = 100;
    private static final long SECOND = 1_000_000_000L;
    private static final long START = 1_767_225_600L * SECOND;

    enum Kind {
        /** One series of one field, a point each microsecond. */
        HIGH_RATE(20_000),
        /** Five series of 2,000 fields, each written by itself once a minute. */
        A_FIELD_A_LINE(20_000),
        /** Twenty series, of which a line has ten out of 20,000 fields. */
        RARE_FIELDS(2_000);

        private final int lines;

        Kind(int lines) {
            this.lines = lines;
        }

        String write(int number, Random random) {
            return IntStream.range(number * lines, (number + 1) * lines)
                    .mapToObj(line -> line(line, random))
                    .collect(joining("\n"));
        }

        private String line(int line, Random random) {
            return switch (this) {
                case HIGH_RATE -> "m v=%d %d".formatted(random.nextInt(100), START + line * 1_000L);
                case A_FIELD_A_LINE ->
                        "m,host=h%d f%d=%d %d"
                                .formatted(
                                        line / 2_000 % 5,
                                        line % 2_000,
                                        random.nextInt(100),
                                        START
                                                + line / 10_000 * 60 * SECOND
                                                + line % 2_000 * 1_000L);
                case RARE_FIELDS ->
                        "m,host=h%d %s %d"
                                .formatted(
                                        line % 20,
                                        rareFields(random),
                                        START + line / 20 * 10 * SECOND);
            };
        }

        private static String rareFields(Random random) {
            return random.ints(0, 20_000)
                    .distinct()
                    .limit(10)
                    .mapToObj(field -> "f" + field + "=" + random.nextInt(100))
                    .collect(joining(","));
        }
    }

    @TempDir Path dir;

    @ParameterizedTest
    @EnumSource
    void measure(Kind kind) throws IOException {
        try (DevCluster cluster = DevCluster.forRepairBench(dir, 2)) {
            cluster.query(1, "", "CREATE DATABASE db WITH REPLICATION 2");
            Random random = new Random(1);
            for (int write = 0; write < WRITES; write++) {
                if (isShared(write)) {
                    cluster.mustWrite(1, "db", "all", kind.write(write, random));
                }
            }
            cluster.kill("data-2");
            for (int write = 0; write < WRITES; write++) {
                if (!isShared(write)) {
                    cluster.mustWrite(1, "db", "one", kind.write(write, random));
                }
            }
            cluster.startNode("data-2");
            Waiting.until(
                    "data-2 takes writes",
                    () -> cluster.write(1, "db", "all", "other v=1 " + START) == 204);

            time(kind + " check", () -> assertThat(cluster.run("check").exitCode()).isEqualTo(3));
            time(kind + " repair", () -> cluster.must("repair", "start", "--wait"));
            assertThat(cluster.run("check").exitCode()).isZero();
            for (int round = 0; round < 3; round++) {
                for (String call : List.of("count", "mean", "last")) {
                    time(kind + " " + call, () -> aggregate(cluster, call));
                }
            }
        }
    }

    private static void aggregate(DevCluster cluster, String call) {
        DevCluster.Reply reply = cluster.query(1, "db", "SELECT " + call + "(*) FROM m GROUP BY *");
        assertThat(reply.body()).contains("\"values\"");
    }

    private static boolean isShared(int write) {
        return write < WRITES / 2 || write % 2 == 0;
    }

    private static void time(String what, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        System.out.printf(
                "%s: %d ms%n", what, Duration.ofNanos(System.nanoTime() - begin).toMillis());
    }
}
