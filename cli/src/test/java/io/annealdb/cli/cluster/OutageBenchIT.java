package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.command.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the repair of an outage costs: three nodes as processes, without hints, of which one misses
 * some rounds of all agents. The ring starts at that node, so both directions are compared. {@code
 * -Dagents=} and {@code -Dmissed=} change the size.
 */
@Tag("bench")
class OutageBenchIT {
    private static final int AGENTS = Integer.getInteger("agents", 300);
    private static final int MISSED_ROUNDS = Integer.getInteger("missed", 6);
    private static final int ROUNDS_BEFORE = 60;
    private static final int ROUNDS_AFTER = 6;
    private static final int SERIES_AN_AGENT = 200;
    private static final long START_SECONDS = 1_700_006_400L;

    @TempDir Path dir;
    private int round;

    @Test
    void measure() throws IOException {
        try (DevCluster cluster =
                DevCluster.forBench(
                        dir,
                        3,
                        1,
                        "--set=anti-entropy.enabled=false",
                        "--set=hinted-handoff.enabled=false")) {
            cluster.query(1, "", "CREATE DATABASE fleet");
            write(cluster, ROUNDS_BEFORE, "all");
            cluster.kill("data-3");
            write(cluster, MISSED_ROUNDS, "quorum");
            cluster.startNode("data-3");
            Waiting.until(
                    "data-3 takes writes",
                    () -> cluster.write(1, "fleet", "all", lines(0, 0)) == 204);
            write(cluster, ROUNDS_AFTER, "all");

            long begin = System.nanoTime();
            CommandLineRun repair =
                    cluster.must("repair", "start", "--wait", "--start-node", "data-3");
            Duration taken = Duration.ofNanos(System.nanoTime() - begin);
            System.out.printf("%s%d ms in all%n", repair.out(), taken.toMillis());

            assertThat(cluster.run("check").exitCode()).isZero();
        }
    }

    private void write(DevCluster cluster, int rounds, String consistency) {
        for (int end = round + rounds; round < end; round++) {
            IntStream.range(0, AGENTS)
                    .parallel()
                    .forEach(agent ->
                            cluster.mustWrite(1, "fleet", consistency, lines(agent, round)));
        }
    }

    private static String lines(int agent, int round) {
        SplittableRandom random = new SplittableRandom((long) round * AGENTS + agent);
        StringBuilder lines = new StringBuilder();
        for (int series = 0; series < SERIES_AN_AGENT; series++) {
            lines.append('m').append(series % 20).append(",device=d").append(series / 20);
            lines.append(",host=h").append(agent).append(" a=").append(random.nextInt(100));
            lines.append("i,b=").append(random.nextInt(1_000)).append("i,c=");
            lines.append(random.nextInt(10)).append("i ");
            lines.append(START_SECONDS + 10L * round).append("000000000\n");
        }
        return lines.toString();
    }
}
