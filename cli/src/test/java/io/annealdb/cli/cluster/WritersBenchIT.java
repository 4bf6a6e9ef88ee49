package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that write at the same time through all of three processes, and so overtake each other.
 * Printed is how long each load takes; the first round shares the cores with the compilers.
 */
@Tag("bench")
class WritersBenchIT {
    private static final int NODES = 3;
    private static final int WRITERS = 24;
    private static final int BATCHES = 30;
    private static final int BATCH_LINES = 5_000;
    private static final int ROUNDS = 2;

    /** Makes the n-th line of a writer. */
    @FunctionalInterface
    private interface Line {
        String of(int writer, int number);
    }

    private record Load(String name, Line line) {}

    private final Random random = new Random(1);

    private final List<Load> loads =
            List.of(
                    new Load(
                            "100 series of its own each",
                            (writer, n) -> line(writer * 100 + n % 100, n / 100)),
                    new Load(
                            "2,400 shared series",
                            (writer, n) -> line(n % 2_400, n / 2_400 * WRITERS + writer)),
                    new Load(
                            "20 shared series",
                            (writer, n) -> line(n % 20, n / 20 * WRITERS + writer)),
                    new Load(
                            "20 shared series, random times",
                            (writer, n) -> line(n % 20, random.nextInt(500_000_000))),
                    new Load("the same points", (writer, n) -> line(n % 100, n / 100)),
                    new Load(
                            "100 series of its own each, any four of 80 fields",
                            (writer, n) -> line(writer * 100 + n % 100, someFields(), n / 100)));

    @Test
    void twentyFourWritersAtQuorum(@TempDir Path dir)
            throws IOException, InterruptedException, ExecutionException {
        ExecutorService clients = Executors.newFixedThreadPool(WRITERS);
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "2")) {
            for (int round = 1; round <= ROUNDS; round++) {
                for (Load load : loads) {
                    cluster.query(1, "", "CREATE DATABASE d");
                    List<Callable<List<Integer>>> writers = writers(cluster, load);
                    Stopwatch watch = Stopwatch.createStarted();
                    for (Future<List<Integer>> statuses : clients.invokeAll(writers)) {
                        assertThat(statuses.get()).containsOnly(204);
                    }
                    System.out.printf(
                            "round %d: %4.1f s  %s%n",
                            round, watch.elapsed(TimeUnit.MILLISECONDS) / 1e3, load.name());
                    cluster.query(1, "", "DROP DATABASE d");
                }
            }
        } finally {
            clients.shutdownNow();
        }
    }

    private static List<Callable<List<Integer>>> writers(DevCluster cluster, Load load) {
        List<Callable<List<Integer>>> writers = new ArrayList<>();
        for (int writer = 0; writer < WRITERS; writer++) {
            int node = 1 + writer % NODES;
            List<String> bodies = bodies(load, writer);
            writers.add(() ->
                    bodies.stream().map(body -> cluster.write(node, "d", "quorum", body)).toList());
        }
        return writers;
    }

    private static List<String> bodies(Load load, int writer) {
        List<String> bodies = new ArrayList<>();
        for (int batch = 0; batch < BATCHES; batch++) {
            StringBuilder body = new StringBuilder();
            IntStream.range(batch * BATCH_LINES, (batch + 1) * BATCH_LINES)
                    .forEach(number -> body.append(load.line().of(writer, number)));
            bodies.add(body.toString());
        }
        return bodies;
    }

    private String someFields() {
        return random.ints(0, 80)
                .distinct()
                .limit(4)
                .mapToObj(field -> field("f" + field))
                .collect(Collectors.joining(","));
    }

    private String field(String name) {
        return name + "=" + random.nextInt(1_000) + "i";
    }

    private String line(int series, long millis) {
        return line(series, field("v"), millis);
    }

    private static String line(int series, String fields, long millis) {
        return "m,s=s" + series + " " + fields + " " + TimeUnit.MILLISECONDS.toNanos(millis) + "\n";
    }
}
