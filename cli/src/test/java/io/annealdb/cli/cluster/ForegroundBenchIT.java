package io.annealdb.cli.cluster;

import io.annealdb.cli.command.CommandLineRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a repair at the default rate of background jobs costs those who write: three nodes as
 * processes over loopback, writers that offer half of what the cluster takes. Pairs of turns, one
 * without and one while a lost shard is given back at 20 MB/s. Printed are throughput and p99 of
 * each, and the median of the pairs' losses.
 */
@Tag("bench")
class ForegroundBenchIT {
    private static final int WRITERS = 4;
    private static final int LINES = 500;
    private static final int PAIRS = 5;
    private static final long TURN_NANOS = 12_000_000_000L;
    private static final int SHARD_MEBIBYTES = 320;
    private static final long T0 = 1_700_000_000_000_000_000L;

    @TempDir Path dir;
    private final ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    private final ExecutorService operator = Executors.newSingleThreadExecutor();
    private long batch;

    /** Points a second, and milliseconds within which 99 of 100 writes were answered. */
    private record Load(double points, double p99Millis) {
        @Override
        public String toString() {
            return String.format("%,.0f points/s, p99 %.0f ms", points, p99Millis);
        }
    }

    @Test
    void measure() throws Exception {
        try (DevCluster cluster =
                DevCluster.forBench(dir, 3, 1, "--set", "anti-entropy.enabled=false")) {
            cluster.query(1, "", "CREATE DATABASE load");
            cluster.query(1, "", "CREATE DATABASE lost");
            fill(cluster);
            load(cluster, Double.MAX_VALUE);
            double capacity = load(cluster, Double.MAX_VALUE).points;
            List<Double> losses = new ArrayList<>();
            for (int pair = 0; pair < PAIRS; pair++) {
                cluster.kill("data-3");
                cluster.loseShards("data-3", "lost");
                cluster.startNode("data-3");
                Waiting.until("hints are delivered", cluster::hintsDelivered);
                Load alone = load(cluster, capacity / 2);
                Future<CommandLineRun> repair =
                        operator.submit(() ->
                                cluster.run(
                                        "repair", "start", "--db", "lost", "--rate", "20MB/s",
                                        "--wait", "-o", "json"));
                Load beside = load(cluster, capacity / 2);
                boolean throughout = !repair.isDone();
                CommandLineRun outcome = repair.get();
                losses.add(100 * (1 - beside.points / alone.points));
                System.out.printf(
                        "pair %d: alone %s; beside repair %s; loss %.1f %%; repair %s, exit %d%n",
                        pair + 1,
                        alone,
                        beside,
                        losses.get(pair),
                        throughout ? "ran throughout" : "was over before",
                        outcome.exitCode());
            }
            System.out.printf(
                    "capacity %,.0f points/s, offered half; median loss %.1f %%%n",
                    capacity, losses.stream().sorted().toList().get(PAIRS / 2));
        } finally {
            writers.shutdownNow();
            operator.shutdownNow();
        }
    }

    private static void fill(DevCluster cluster) {
        Random random = new Random(1);
        for (int mebibyte = 0; mebibyte < SHARD_MEBIBYTES; mebibyte++) {
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < 64; i++) {
                lines.append("log,h=a text=\"");
                for (int at = 0; at < 22_000; at++) { // packs to about 16 KiB
                    lines.append((char) ('0' + random.nextInt(64) % 43));
                }
                lines.append("\" ").append(T0 + (mebibyte * 64L + i) * 1_000_000_000L);
                lines.append('\n');
            }
            cluster.mustWrite(1, "lost", "all", lines.toString());
        }
    }

    /** Writes for a turn, at most so many points a second. */
    private Load load(DevCluster cluster, double pointsPerSecond) throws Exception {
        ConcurrentLinkedQueue<Long> nanos = new ConcurrentLinkedQueue<>();
        long begin = System.nanoTime();
        List<Future<?>> running = new ArrayList<>();
        for (int writer = 0; writer < WRITERS; writer++) {
            int number = writer;
            running.add(
                    writers.submit(
                            () -> write(cluster, number, begin, pointsPerSecond / WRITERS, nanos)));
        }
        for (Future<?> each : running) {
            each.get();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<Long> sorted = nanos.stream().sorted().toList();
        return new Load(
                sorted.size() * LINES / seconds, sorted.get(sorted.size() * 99 / 100) / 1e6);
    }

    private void write(
            DevCluster cluster,
            int writer,
            long begin,
            double pointsPerSecond,
            ConcurrentLinkedQueue<Long> nanos) {
        long nanosABatch = (long) (LINES * 1e9 / pointsPerSecond);
        for (long sent = 0; System.nanoTime() - begin < TURN_NANOS; sent++) {
            long due = begin + sent * nanosABatch;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            long number = nextBatch();
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < LINES; i++) {
                lines.append("cpu,host=h").append(writer * LINES + i).append(" idle=");
                lines.append(number % 100).append('.').append(i % 10);
                lines.append(' ').append(T0 + number * 1_000_000L).append('\n');
            }
            long at = System.nanoTime();
            cluster.mustWrite(1 + writer % 2, "load", "quorum", lines.toString());
            nanos.add(System.nanoTime() - at);
        }
    }

    private synchronized long nextBatch() {
        return batch++;
    }
}
