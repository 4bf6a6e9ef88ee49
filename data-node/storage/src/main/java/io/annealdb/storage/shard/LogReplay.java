package io.annealdb.storage.shard;

import io.annealdb.points.Rows;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.log.RowsRecord;
import io.annealdb.storage.shard.state.BatchMeasurements;
import io.annealdb.storage.shard.state.FieldTypes;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Puts the records of a shard's log into its cache, each as soon as it is read: so a start needs no
 * more heap than the rows had when they were written.
 */
final class LogReplay implements RecordScan.Visitor {
    /** Notified of a record that is whole, and still no batch of rows. */
    interface Damage {
        void found(String what) throws IOException;
    }

    private final RowCache cache;
    private final FieldTypes types;
    private final Damage damage;
    private final RowsRecord.Reader<CachedSeries> records;

    /** Of one segment. */
    LogReplay(RowCache cache, FieldTypes types, SeriesIndex index, Damage damage) {
        this.cache = cache;
        this.types = types;
        this.damage = damage;
        this.records = new RowsRecord.Reader<>(cache.seriesReader(index::idOf), CachedSeries::key);
    }

    @Override
    public void record(int kind, byte[] payload, long position) throws IOException {
        Rows rows;
        try {
            rows = records.read(kind, payload);
        } catch (MalformedException | IllegalArgumentException e) {
            damage.found("a record of the log cannot be read: " + e.getMessage());
            return;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e.getCause());
        }
        CachedSeries[] seriesOf = records.series().toArray(new CachedSeries[0]);
        if (types.anyDropped() || !cache.repeatsShapes(rows, seriesOf)) {
            types.addAll(rows, new BatchMeasurements(rows));
        }
        cache.append(rows, seriesOf);
    }
}
