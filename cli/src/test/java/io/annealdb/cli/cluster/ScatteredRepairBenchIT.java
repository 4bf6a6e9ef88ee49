package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.command.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How a repair grows with what differs, among very many series of a point each: two nodes as
 * processes, without hints, of which one misses points in all parts of the shard. The ring starts
 * at that node. {@code -Dseries=} changes the size.
 */
@Tag("bench")
class ScatteredRepairBenchIT {
    private static final int SERIES = Integer.getInteger("series", 5_000_000);
    private static final int[] MISSED = {20, 1_000, 20_000, 100_000};
    private static final int BATCH = 10_000;
    private static final long START_SECONDS = 1_767_225_600L;
    private static final long SPAN_SECONDS = 100_000;

    @TempDir Path dir;

    @Test
    void measure() throws IOException {
        try (DevCluster cluster = DevCluster.forRepairBench(dir, 2)) {
            cluster.query(1, "", "CREATE DATABASE pods WITH REPLICATION 2");
            write(cluster, 0, SERIES, "all");
            assertThat(cluster.run("check").exitCode()).isZero();
            for (int round = 1; round <= MISSED.length; round++) {
                cluster.kill("data-2");
                write(cluster, round, MISSED[round - 1], "one");
                cluster.startNode("data-2");
                Waiting.until(
                        "data-2 takes writes",
                        () -> cluster.write(1, "pods", "all", line(0, 0)) == 204);
                repair(cluster);
            }
        }
    }

    private static void repair(DevCluster cluster) {
        long begin = System.nanoTime();
        CommandLineRun repair = cluster.must("repair", "start", "--wait", "--start-node", "data-2");
        Duration taken = Duration.ofNanos(System.nanoTime() - begin);
        System.out.printf("%s%d ms in all%n", repair.out(), taken.toMillis());
        assertThat(cluster.run("check").exitCode()).isZero();
    }

    /** A point of so many series, evenly spread, some seconds after their first. */
    private static void write(DevCluster cluster, int later, int count, String consistency) {
        for (int first = 0; first < count; first += BATCH) {
            StringBuilder lines = new StringBuilder();
            for (int each = first; each < Math.min(count, first + BATCH); each++) {
                lines.append(line((long) each * SERIES / count, later));
            }
            cluster.mustWrite(1, "pods", consistency, lines.toString());
        }
    }

    private static String line(long series, int later) {
        return "http,host=h%d,pod=p%08x,route=r%d count=%di,latency=%d.5 %d000000000\n"
                .formatted(
                        series % 1_000,
                        (int) (series * 2_654_435_761L),
                        series % 50,
                        series,
                        series % 100,
                        START_SECONDS + series * SPAN_SECONDS / SERIES + later);
    }
}
