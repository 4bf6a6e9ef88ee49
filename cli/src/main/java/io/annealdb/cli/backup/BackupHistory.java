package io.annealdb.cli.backup;

import com.codahale.metrics.MetricRegistry;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A backup, read through the storage engine: so files of every release that the engine knows can be
 * restored, with what deletes have hidden left out. One shard at a time lies in a folder of its
 * own.
 */
public final class BackupHistory implements History, Closeable {
    private final BackupStore store;
    private final BackupManifest manifest;
    private final ClusterImage image;
    private final Path scratch;
    private final long minTime;
    private final long maxTime;
    private final boolean prefersLines;
    private final ThreadScheduler scheduler = new ThreadScheduler("restore");
    private LocalEngine engine; // once it is needed

    /**
     * @param minTime of points wanted, ns, included
     * @param maxTime the same
     * @param prefersLines to rows, which are several times smaller: for a rate that counts bytes
     */
    public BackupHistory(
            BackupStore store,
            BackupManifest manifest,
            Path scratch,
            long minTime,
            long maxTime,
            boolean prefersLines)
            throws IOException {
        this.store = store;
        this.manifest = manifest;
        this.image = manifest.clusterImage();
        this.scratch = scratch;
        this.minTime = minTime;
        this.maxTime = maxTime;
        this.prefersLines = prefersLines;
    }

    @Override
    public Optional<InfluxMetaData> meta() {
        return Optional.of(ImageMetadata.of(image));
    }

    @Override
    public List<StoredShard> shards() {
        List<StoredShard> shards = new ArrayList<>();
        for (BackupManifest.StoredShard shard : manifest.shards()) {
            if (shard.start() <= maxTime && minTime < shard.end()) {
                shards.add(new Stored(shard));
            }
        }
        shards.sort(Comparator.comparingLong(StoredShard::number));
        return shards;
    }

    private final class Stored implements StoredShard {
        private final BackupManifest.StoredShard shard;

        Stored(BackupManifest.StoredShard shard) {
            this.shard = shard;
        }

        @Override
        public String database() {
            return shard.database();
        }

        @Override
        public String policy() {
            return shard.policy();
        }

        @Override
        public long number() {
            return shard.id();
        }

        @Override
        public long bytes() {
            return shard.bytes();
        }

        @Override
        public void read(PointSink sink, Tally tally, ReadObserver observer, int batchBytes)
                throws IOException {
            ShardId id = new ShardId(shard.id());
            ShardPlace place = image.shard(id).orElseThrow();
            Shard copy =
                    engine().openOrCreate(
                                    new ShardSpec(
                                            id,
                                            shard.database(),
                                            shard.policy(),
                                            place.shard().grid()));
            for (byte[] delete : shard.deletes()) {
                copy.store(DeleteCodec.decode(delete, 0, delete.length));
            }
            new RestoredFiles(store, copy, toString(), observer).take(shard.files());
            try (ShardView view = copy.view()) {
                view.measurements().forEach(name -> noteMixedTypes(view, name, observer));
                write(view, sink, tally, batchBytes);
            }
            engine().drop(id);
        }

        /** Owners that were apart have taken them; a shard that is written to takes one. */
        private void noteMixedTypes(ShardView view, String measurement, ReadObserver observer) {
            view.fields(measurement)
                    .forEach((field, types) -> {
                        if (types.size() > 1) {
                            observer.damaged(
                                    "%s: field %s of %s has several types, and comes back as queries show it, as %s"
                                            .formatted(
                                                    this,
                                                    field,
                                                    measurement,
                                                    types.iterator().next().influxName()));
                        }
                    });
        }

        private void write(ShardView view, PointSink sink, Tally tally, int batchBytes)
                throws IOException {
            RestoredPoints points =
                    new RestoredPoints(
                            shard.database(),
                            shard.policy(),
                            sink,
                            tally,
                            batchBytes,
                            prefersLines);
            for (String measurement : view.measurements()) {
                List<String> fields = new ArrayList<>(view.fields(measurement).keySet());
                ShardContent.Scan scan =
                        new ShardContent.Scan(
                                new SeriesPredicate.MeasurementIs(measurement),
                                fields,
                                minTime,
                                maxTime,
                                true);
                points.add(measurement, fields, view.scan(scan));
            }
            points.finish();
        }

        @Override
        public String toString() {
            return "shard " + shard.id() + " of " + shard.database() + "." + shard.policy();
        }
    }

    private LocalEngine engine() throws IOException {
        if (engine == null) {
            removeScratch();
            OwnerOnly.makeFolder(scratch);
            engine =
                    LocalEngine.open(
                            EngineOptions.forReading(),
                            new FileDirectory(scratch),
                            InstantSource.system(),
                            scheduler,
                            new MetricRegistry());
        }
        return engine;
    }

    private void removeScratch() throws IOException {
        if (Files.exists(scratch)) {
            MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    @Override
    public void close() throws IOException {
        if (engine != null) {
            engine.close();
        }
        scheduler.close();
        removeScratch();
    }
}
