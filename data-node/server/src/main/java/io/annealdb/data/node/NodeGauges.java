package io.annealdb.data.node;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.QueueStatus;
import io.annealdb.storage.Engine;
import io.annealdb.storage.ShardHealth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/** What troubles this node, as numbers: docs/monitoring.md says when to worry. */
final class NodeGauges {
    private NodeGauges() {}

    /**
     * @param hintBytesMax of one queue
     * @param backupAge since the cluster was backed up last; negative if it never was
     */
    static void register(
            MetricRegistry metrics,
            WallClock wall,
            CoordinatorClock coordinator,
            WriteParts writes,
            long hintBytesMax,
            Engine engine,
            Supplier<Duration> backupAge) {
        metrics.register("backup.age.seconds", (Gauge<Long>) () -> backupAge.get().toSeconds());
        metrics.register("debts.count", (Gauge<Integer>) () -> writes.debts.debts().size());
        metrics.register(
                "hints.fullest.ratio", (Gauge<Double>) () -> fullest(writes, hintBytesMax));
        metrics.register(
                "hints.aside.points",
                (Gauge<Long>)
                        () ->
                                writes.hints.status().stream()
                                        .mapToLong(queue -> queue.aside().points())
                                        .sum());
        metrics.register("clock.refused", (Gauge<Integer>) () -> coordinator.isRefused() ? 1 : 0);
        metrics.register("clock.ahead.seconds", (Gauge<Long>) () -> wall.ahead().toSeconds());
        metrics.register(
                "closed.lag.seconds",
                (Gauge<Long>)
                        () ->
                                (coordinator.now() >>> 16) / 1000
                                        - (writes.closedStamp.now() >>> 16) / 1000);
        metrics.register("shards.missing", (Gauge<Long>) () -> count(engine, ShardHealth.MISSING));
        metrics.register(
                "shards.damaged",
                (Gauge<Long>) () -> count(engine, ShardHealth.DAMAGED) + engine.unopened().size());
    }

    private static long count(Engine engine, ShardHealth health) {
        return engine.loadedShards().stream().filter(shard -> shard.health() == health).count();
    }

    /** Of the disk that holds a folder. */
    static void registerDisk(MetricRegistry metrics, Path folder) {
        metrics.register(
                "disk.free.ratio",
                (Gauge<Double>)
                        () -> {
                            try {
                                var store = Files.getFileStore(folder);
                                return store.getUsableSpace()
                                        / (double) Math.max(1, store.getTotalSpace());
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }

    private static double fullest(WriteParts writes, long hintBytesMax) {
        long bytes = writes.hints.status().stream().mapToLong(QueueStatus::bytes).max().orElse(0);
        return Math.max(bytes / (double) Math.max(1, hintBytesMax), writes.queues.diskRatio());
    }
}
