package io.annealdb.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.command.CommandLineRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * CPU time of background checks: 1,000 certified shards of three owners in a cluster of real
 * processes. What each process uses with checks switched on, less what it uses with them off, in
 * turns, for each shard checked; all that belongs to a check is in that, gRPC and garbage
 * collection too. The interval is a second, so that it shows above what else a JVM does; printed is
 * what it comes to at 60 s.
 */
@Tag("bench")
class BackgroundCostBenchIT {
    private static final int SHARDS = 1000;
    private static final long HOUR = 3_600_000_000_000L;
    private static final long T0 = 1_700_000_000_000_000_000L / HOUR * HOUR;
    private static final int SECONDS_BETWEEN_CHECKS = 60;
    private static final Duration TURN = Duration.ofSeconds(15);
    private static final int ROUNDS = 5;

    /** Of a clock tick of the kernel's accounts. */
    private static final double SECONDS_A_TICK = 0.01;

    @TempDir Path dir;

    @Test
    void measure() throws Exception {
        try (DevCluster cluster = DevCluster.forBench(dir, 3, 1)) {
            cluster.query(1, "", "CREATE DATABASE d WITH DURATION INF SHARD DURATION 1h");
            for (int shard = 0; shard < SHARDS; shard += 50) {
                StringBuilder lines = new StringBuilder();
                for (int i = shard; i < shard + 50; i++) {
                    lines.append("m,h=a v=").append(i).append(' ').append(T0 + i * HOUR);
                    lines.append('\n');
                }
                cluster.mustWrite(1, "d", "all", lines.toString());
            }
            set(cluster, "--check-interval", "6s"); // looks go before certificates
            Awaitility.await()
                    .atMost(Duration.ofMinutes(20))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> certified(cluster) == SHARDS);
            set(cluster, "--check-interval", "1s");
            List<String> nodes = List.of("data-1", "data-2", "data-3", "meta-1");
            Map<String, List<Double>> percents = new LinkedHashMap<>();
            double checked = 0;
            for (int round = -1; round < ROUNDS; round++) {
                set(cluster, "--enabled", "false");
                Turn off = turn(cluster, nodes);
                set(cluster, "--enabled", "true");
                Turn on = turn(cluster, nodes);
                if (round < 0) {
                    continue; // warms up
                }
                checked += on.checked();
                double checksAnInterval = on.checked() * SECONDS_BETWEEN_CHECKS / SHARDS;
                for (String node : nodes) {
                    percents.computeIfAbsent(node, n -> new ArrayList<>())
                            .add(
                                    100
                                            * (on.cores().get(node) - off.cores().get(node))
                                            / checksAnInterval);
                }
            }
            System.out.printf("%,.0f shards checked a second%n", checked / ROUNDS);
            percents.forEach((node, of) ->
                    System.out.printf(
                            "%s: checks of %d shards every %d s take %.3f %% of a core"
                                    + " (median of %s)%n",
                            node,
                            SHARDS,
                            SECONDS_BETWEEN_CHECKS,
                            of.stream().sorted().toList().get(ROUNDS / 2),
                            of.stream()
                                    .map(each -> String.format("%.3f", each))
                                    .collect(Collectors.joining(", "))));
        }
    }

    /**
     * @param cores that each process used
     * @param checked shards compared a second
     */
    private record Turn(Map<String, Double> cores, double checked) {}

    private static void set(DevCluster cluster, String flag, String value) {
        CommandLineRun outcome = cluster.run("repair", "config", flag, value);
        if (outcome.exitCode() != 0) {
            throw new AssertionError(outcome);
        }
    }

    private static int certified(DevCluster cluster) {
        int count = 0;
        for (JsonNode shard : cluster.run("shards", "-o", "json").json().get("shards")) {
            count += shard.hasNonNull("certificate") ? 1 : 0;
        }
        return count;
    }

    private static Turn turn(DevCluster cluster, List<String> nodes) throws Exception {
        double checked = cluster.metaMetric("meta-1", "antientropy_shards_checked");
        Map<String, Double> before = seconds(cluster, nodes);
        Instant begin = Instant.now();
        Awaitility.await()
                .pollDelay(TURN)
                .atMost(TURN.multipliedBy(2))
                .until(() -> true); // nothing is waited for but the time
        double passed = Duration.between(begin, Instant.now()).toMillis() / 1e3;
        Map<String, Double> after = seconds(cluster, nodes);
        after.replaceAll((node, at) -> (at - before.get(node)) / passed);
        double now = cluster.metaMetric("meta-1", "antientropy_shards_checked");
        return new Turn(after, (now - checked) / passed);
    }

    /** CPU time, user and system, by the kernel. */
    private static Map<String, Double> seconds(DevCluster cluster, List<String> nodes)
            throws Exception {
        Map<String, Double> all = new LinkedHashMap<>();
        for (String node : nodes) {
            String stat = Files.readString(Path.of("/proc", "" + cluster.pid(node), "stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            all.put(
                    node,
                    (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * SECONDS_A_TICK);
        }
        return all;
    }
}
