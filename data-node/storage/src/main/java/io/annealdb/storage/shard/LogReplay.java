package io.annealdb.storage.shard;

import io.annealdb.points.Rows;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.ReplayedSeries;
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
final class LogReplay {
    /** Notified of a record that is whole, and still no batch of rows. */
    interface Damage {
        void found(String what) throws IOException;
    }

    private final RowCache cache;
    private final FieldTypes types;
    private final Damage damage;
    private final ReplayedSeries series;

    LogReplay(RowCache cache, FieldTypes types, Damage damage) {
        this.cache = cache;
        this.types = types;
        this.damage = damage;
        this.series = cache.beginReplay();
    }

    /** Takes the records of the next segment. */
    RecordScan.Visitor segment() {
        RowsRecord.Reader<CachedSeries> records =
                new RowsRecord.Reader<>(series::read, CachedSeries::key);
        return (kind, payload, position) -> replay(records, kind, payload);
    }

    /** Numbers the series of all segments; then the cache can be read. */
    void finish(SeriesIndex index) throws IOException {
        try {
            series.finish(index.numbersOf(series));
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e.getCause());
        }
    }

    private void replay(RowsRecord.Reader<CachedSeries> records, int kind, byte[] payload)
            throws IOException {
        Rows rows;
        try {
            rows = records.read(kind, payload);
        } catch (MalformedException | IllegalArgumentException e) {
            damage.found("a record of the log cannot be read: " + e.getMessage());
            return;
        }
        CachedSeries[] seriesOf = records.series().toArray(new CachedSeries[0]);
        if (types.anyDropped() || !cache.repeatsShapes(rows, seriesOf)) {
            types.addAll(rows, new BatchMeasurements(rows));
        }
        cache.append(rows, seriesOf);
    }
}
