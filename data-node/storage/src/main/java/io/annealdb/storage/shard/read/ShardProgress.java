package io.annealdb.storage.shard.read;

import io.annealdb.points.FieldType;
import io.annealdb.points.ScanProgress;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;

/**
 * One shard's share of a scan with a {@link ScanProgress}: which series it need not read, and which
 * it answers for the shards after it. These count once all its parts are read to their end, since a
 * shard that fails is read on another owner.
 */
final class ShardProgress {
    /** A part passes on so many series at once. */
    private static final int BUFFERED = 256;

    private final ShardView.Scan scan;
    private final Function<String, Map<String, Set<FieldType>>> fieldsOfShard;
    private final AnsweredSeries before;
    private final long begin;
    private final long end;
    private final Map<String, Map<String, Set<FieldType>>> fields = new HashMap<>();
    private final RoaringBitmap answered = new RoaringBitmap(); // guarded by this, as the next
    private int unfinishedParts;

    ShardProgress(
            ShardView.Scan scan,
            Snapshot snapshot,
            SeriesIndex index,
            Function<String, Map<String, Set<FieldType>>> fieldsOfShard) {
        ScanProgress progress = scan.progress().orElseThrow();
        this.scan = scan;
        this.fieldsOfShard = fieldsOfShard;
        this.before = progress.state(index, AnsweredSeries.class, AnsweredSeries::new);
        long ofOldest = progress.distance(snapshot.minTime());
        long ofNewest = progress.distance(snapshot.maxTime());
        this.begin = Math.min(ofOldest, ofNewest);
        this.end = Math.max(ofOldest, ofNewest);
    }

    /** Whether other shards have answered any series. */
    boolean hasAnswers() {
        return !before.isEmpty();
    }

    /** Leaves of some series those that have to be read here. */
    void removeAnswered(RoaringBitmap series) {
        before.removeFrom(series, begin, this::scannedFields);
    }

    private Map<String, Set<FieldType>> scannedFields(String measurement) {
        Map<String, Set<FieldType>> all = fieldsOfShard.apply(measurement);
        Map<String, Set<FieldType>> scanned = new HashMap<>();
        for (String field : scan.fields()) {
            Set<FieldType> types = all.get(field);
            if (types != null) {
                scanned.put(field, types);
            }
        }
        return scanned;
    }

    /** Series of these measurements are read, in so many parts; before any of them begins. */
    synchronized void start(Set<String> measurements, int parts) {
        if (scan.filteredRowsMax() == Long.MAX_VALUE) {
            measurements.forEach(name -> fields.put(name, scannedFields(name)));
        }
        unfinishedParts = parts;
    }

    /** For a part that begins. */
    Part part() {
        return new Part();
    }

    private synchronized void add(int[] series, int count, boolean last) {
        answered.addN(series, 0, count);
        if (last && --unfinishedParts == 0 && !answered.isEmpty()) {
            before.add(new AnsweredSeries.Answer(answered, fields, end));
        }
    }

    /** Takes the series that one part answers. For one thread at a time. */
    final class Part {
        private final int[] series = new int[BUFFERED];
        private int count;

        void answered(int id) {
            if (count == series.length) {
                add(series, count, false);
                count = 0;
            }
            series[count++] = id;
        }

        /** All its series were read; once. */
        void finish() {
            add(series, count, true);
        }
    }
}
