package io.annealdb.cli.backup;

import com.codahale.metrics.MetricRegistry;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.line.ColumnLines;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineWriter;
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
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
    private final ThreadScheduler scheduler = new ThreadScheduler("restore");
    private LocalEngine engine; // once it is needed

    /**
     * @param minTime of points wanted, ns, included
     * @param maxTime the same
     */
    public BackupHistory(
            BackupStore store, BackupManifest manifest, Path scratch, long minTime, long maxTime)
            throws IOException {
        this.store = store;
        this.manifest = manifest;
        this.image = manifest.clusterImage();
        this.scratch = scratch;
        this.minTime = minTime;
        this.maxTime = maxTime;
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
            LineBuffer lines = new LineBuffer(2 * batchBytes);
            for (String measurement : view.measurements()) {
                List<String> fields = new ArrayList<>(view.fields(measurement).keySet());
                ColumnLines writer = new ColumnLines(fields);
                Tally.Name name = new Tally.Name(shard.database(), shard.policy(), measurement);
                Iterator<SeriesColumns> rows =
                        view.scan(
                                new ShardContent.Scan(
                                        new SeriesPredicate.MeasurementIs(measurement),
                                        fields,
                                        minTime,
                                        maxTime,
                                        true));
                while (rows.hasNext()) {
                    SeriesColumns run = rows.next();
                    if (LineWriter.canWrite(run.series())) {
                        writer.write(run, lines);
                    } else {
                        sink.take(shard.database(), shard.policy(), rowsOf(run, fields));
                    }
                    count(run, name, tally);
                    if (lines.size() >= batchBytes) {
                        sink.take(shard.database(), shard.policy(), lines);
                        lines.clear();
                    }
                }
            }
            if (lines.size() > 0) {
                sink.take(shard.database(), shard.policy(), lines);
            }
        }

        @Override
        public String toString() {
            return "shard " + shard.id() + " of " + shard.database() + "." + shard.policy();
        }
    }

    private static Rows rowsOf(SeriesColumns run, List<String> fields) {
        Rows.Builder rows = Rows.builder();
        for (int row = 0; row < run.size(); row++) {
            Map<String, FieldValue> values = new HashMap<>();
            for (int column = 0; column < fields.size(); column++) {
                if (run.columns()[column].has(row)) {
                    values.put(fields.get(column), run.columns()[column].value(row));
                }
            }
            rows.add(run.series(), run.times()[row], Stamp.NONE, values);
        }
        return rows.build();
    }

    private static void count(SeriesColumns run, Tally.Name name, Tally tally) {
        for (int row = 0; row < run.size(); row++) {
            Tally.Day day = tally.day(name, run.times()[row]);
            for (SeriesColumns.Column column : run.columns()) {
                if (column.has(row)) {
                    FieldType type = column.type();
                    day.add(type, column.bits()[row]);
                }
            }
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
