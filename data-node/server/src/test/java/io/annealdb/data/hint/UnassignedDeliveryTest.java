package io.annealdb.data.hint;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnassignedDeliveryTest {
    private static Hint write(long database, int time) {
        Stamp stamp = new Stamp(5000 + time, 1, 1);
        Rows.Builder rows = Rows.builder();
        rows.add(
                SeriesKey.of("up", Map.of()),
                time,
                stamp,
                Map.of("v", new FieldValue.IntegerValue(0)));
        byte[] body = RowsCodec.encode(rows.build());
        return new Hint(
                Hint.Kind.UNASSIGNED,
                0,
                stamp.hlc(),
                true,
                0,
                0,
                0,
                database,
                "p",
                time,
                time,
                1,
                body);
    }

    @Test
    void manySmallWritesAreResolvedOnceForEachPolicy() throws Exception {
        StepScheduler time = new StepScheduler(Instant.EPOCH);
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        HintQueue queue = HintQueue.open(disk, "hh/unassigned", 0, 8 << 20, what -> {});
        for (int i = 0; i < 200; i++) {
            queue.append(write(1 + i % 2, i));
        }
        List<String> resolved = new ArrayList<>();
        UnassignedResolver resolver =
                (database, policy, rows) -> {
                    resolved.add(database + ": " + rows.size() + " from " + rows.leastHlc());
                    return CompletableFuture.completedFuture(UnassignedResolver.Resolved.DELIVERED);
                };
        new UnassignedDelivery(
                        queue,
                        new DroppedPoints(disk, "hh/dropped", 8 << 20, 512_000),
                        resolver,
                        Duration.ofSeconds(1),
                        time,
                        new HintCounters(new MetricRegistry(), "unassigned", queue),
                        512_000)
                .appended();

        time.pass(Duration.ofSeconds(2));

        assertThat(resolved).containsExactly("1: 100 from 5000", "2: 100 from 5001");
        assertThat(queue.bytes()).isZero();
    }
}
