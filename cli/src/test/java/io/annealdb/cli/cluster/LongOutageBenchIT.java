package io.annealdb.cli.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.command.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Many series with few points each: two nodes as processes, without hints, of which one misses two
 * days, or some writes of five. {@code -Dseries=} changes how many are written each hour.
 */
@Tag("bench")
class LongOutageBenchIT {
    private static final int SERIES = Integer.getInteger("series", 50_000);
    private static final int LINES_A_WRITE = 5_000;
    private static final int HOURS_AROUND = 6;
    private static final int HOURS_MISSED = 48;
    private static final int HOURS_WITH_LOSSES = 120;
    private static final double LOST_SHARE = 0.03;
    private static final long START_SECONDS = 1_699_833_600L;

    enum Kind {
        /** The same series have a point each hour, as after downsampling. */
        HOURLY,
        /** Each series has one point. */
        PODS
    }

    @TempDir Path dir;

    private final Random random = new Random(1);
    private int hour;

    @ParameterizedTest
    @EnumSource
    void measure(Kind kind) throws IOException {
        try (DevCluster cluster = DevCluster.forRepairBench(dir, 2)) {
            cluster.query(1, "", "CREATE DATABASE db WITH REPLICATION 2");
            write(cluster, kind, HOURS_AROUND, "all");
            cluster.kill("data-2");
            write(cluster, kind, HOURS_MISSED, "one");
            restart(cluster, kind);
            write(cluster, kind, HOURS_AROUND, "all");
            checkAndRepair(cluster, kind.name());
        }
    }

    @Test
    void measureLostWrites() throws IOException {
        try (DevCluster cluster = DevCluster.forRepairBench(dir, 2)) {
            cluster.query(1, "", "CREATE DATABASE db WITH REPLICATION 2");
            List<String> lost = new ArrayList<>();
            forEachWrite(
                    Kind.HOURLY,
                    HOURS_WITH_LOSSES,
                    lines -> {
                        if (random.nextDouble() < LOST_SHARE) {
                            lost.add(lines);
                        } else {
                            cluster.mustWrite(1, "db", "all", lines);
                        }
                    });
            cluster.kill("data-2");
            lost.forEach(lines -> cluster.mustWrite(1, "db", "one", lines));
            restart(cluster, Kind.HOURLY);
            checkAndRepair(cluster, lost.size() + " lost writes");
        }
    }

    private void restart(DevCluster cluster, Kind kind) throws IOException {
        cluster.startNode("data-2");
        Waiting.until(
                "data-2 takes writes", () -> cluster.write(1, "db", "all", line(kind, 0)) == 204);
    }

    private static void checkAndRepair(DevCluster cluster, String name) {
        long begin = System.nanoTime();
        assertThat(cluster.run("check").exitCode()).isEqualTo(3);
        Duration check = Duration.ofNanos(System.nanoTime() - begin);
        CommandLineRun repair = cluster.must("repair", "start", "--wait");
        System.out.printf("%s: check %d ms%n%s", name, check.toMillis(), repair.out());
        assertThat(cluster.run("check").exitCode()).isZero();
    }

    private void write(DevCluster cluster, Kind kind, int hours, String consistency) {
        forEachWrite(kind, hours, lines -> cluster.mustWrite(1, "db", consistency, lines));
    }

    private void forEachWrite(Kind kind, int hours, Consumer<String> writer) {
        for (int end = hour + hours; hour < end; hour++) {
            for (int first = 0; first < SERIES; first += LINES_A_WRITE) {
                String lines =
                        IntStream.range(first, Math.min(SERIES, first + LINES_A_WRITE))
                                .mapToObj(series -> line(kind, series))
                                .collect(joining("\n"));
                writer.accept(lines);
            }
        }
    }

    private String line(Kind kind, int series) {
        return "m%d,host=h%d,pod=p%d a=%d,b=%d,c=%d %d000000000"
                .formatted(
                        series % 20,
                        series / 20,
                        kind == Kind.PODS ? hour : 0,
                        random.nextInt(1_000),
                        random.nextInt(1_000),
                        random.nextInt(1_000),
                        START_SECONDS + 3_600L * hour);
    }
}
