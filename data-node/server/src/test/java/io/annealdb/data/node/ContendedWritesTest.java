package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances of an application that have no tag of their own, and write whole seconds. */
@Tag("long")
class ContendedWritesTest {
    private static final int WRITERS = 18;
    private static final int ROUNDS = 6;

    /** Too many to be stamped together with another write. */
    private static final int POINTS = 3_000;

    private static WriteOutcome write(RealCluster cluster, int writer) {
        String[] lines =
                IntStream.range(0, POINTS)
                        .mapToObj(route ->
                                "req,route=r%d v=%d %d".formatted(route, writer, RealCluster.T0))
                        .toArray(String[]::new);
        return cluster.write(1 + writer % 3, Consistency.ALL, lines);
    }

    @Test
    void allWritesOfTheSamePointsAreTakenAndOneWinsEverywhere(@TempDir Path root) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (RealCluster cluster = new RealCluster(root, 3).start(1, 2, 3)) {
            cluster.createDatabase("db");
            WriteOutcome taken = write(cluster, 0);
            assertThat(taken).isInstanceOf(WriteOutcome.Written.class);
            List<Callable<WriteOutcome>> writes =
                    IntStream.rangeClosed(1, WRITERS * ROUNDS)
                            .<Callable<WriteOutcome>>mapToObj(each -> () -> write(cluster, each))
                            .toList();
            for (Future<WriteOutcome> outcome : threads.invokeAll(writes)) {
                assertThat(outcome.get()).isEqualTo(taken);
            }

            Map<String, String> values = cluster.values(1);
            assertThat(values).hasSize(POINTS).isEqualTo(cluster.values(2));
            assertThat(values).isEqualTo(cluster.values(3));
            assertThat(values.values().stream().distinct()).hasSize(1);
        } finally {
            threads.shutdownNow();
        }
    }
}
