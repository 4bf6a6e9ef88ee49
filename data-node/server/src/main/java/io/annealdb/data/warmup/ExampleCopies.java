package io.annealdb.data.warmup;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.local.LocalReads;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.Engine;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.disk.MemoryDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The copies of one of the example's nodes, most rows in block files, the newest in the cache. Of
 * the days after the first there is every seventh machine.
 */
final class ExampleCopies implements Closeable {
    private static final int FLUSHED_ROWS = 340;

    private final Engine engine;
    private final NodeId node;
    private final LocalReads reads;

    ExampleCopies(NodeId node, ClusterView cluster, Scheduler scheduler, InstantSource clock)
            throws IOException {
        this.node = node;
        engine =
                LocalEngine.open(
                        EngineOptions.small(),
                        new MemoryDirectory(),
                        clock,
                        scheduler,
                        new MetricRegistry());
        OwnedShards shards = new OwnedShards(engine, node, ""); // it follows no image
        reads =
                new LocalReads(
                        node,
                        cluster,
                        shards,
                        copy -> List.of(),
                        copy -> Optional.empty(),
                        LocalReads.Check.NONE,
                        scheduler,
                        Runtime.getRuntime().availableProcessors());
        try {
            fill(shards, cluster.image());
        } catch (IOException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    private void fill(OwnedShards shards, ClusterImage image) throws IOException {
        for (ShardPlace place : image.shards()) {
            if (place.shard().owner(node).isPresent()) {
                long start = place.group().range().start();
                Shard shard = shards.open(image, place);
                shard.store(rows(start, 0, FLUSHED_ROWS));
                shard.flush();
                shard.store(rows(start, FLUSHED_ROWS, Example.ROWS));
            }
        }
    }

    LocalReads reads() {
        return reads;
    }

    @Override
    public void close() throws IOException {
        engine.close();
    }

    private static Rows rows(long start, int from, int to) {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = new Stamp(Stamp.hlcOf(1, from), 1, 1);
        for (int machine = 0; machine < Example.MACHINES; machine++) {
            if (start > 0 && machine % 7 != 3) {
                continue;
            }
            SeriesKey series =
                    SeriesKey.of(
                            "load",
                            Map.of("machine", "m" + machine, "room", "r" + machine % 3, "os", "x"));
            for (int row = from; row < to; row++) {
                long used = (row * 7919L + machine * 104_729L) % 100;
                rows.add(
                        series,
                        start + row * Example.STEP * 1_000_000_000L,
                        stamp,
                        Map.of(
                                "user", new FieldValue.IntegerValue(used),
                                "system", new FieldValue.IntegerValue((used + row) % 100),
                                "wait", new FieldValue.FloatValue(used / 8.0),
                                "idle", new FieldValue.FloatValue(100.0 - used)));
            }
        }
        return rows.build();
    }
}
