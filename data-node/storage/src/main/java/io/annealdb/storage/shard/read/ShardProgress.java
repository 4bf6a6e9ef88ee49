package io.annealdb.storage.shard.read;

import io.annealdb.points.FieldType;
import io.annealdb.points.ScanProgress;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/**
 * One shard's share of a scan with a {@link ScanProgress}: which series it need not read, and which
 * it answers for the shards after it. These count once all its parts are read to their end, since a
 * shard that fails is read on another owner.
 */
final class ShardProgress {
    /** A part passes on so many series at once. */
    private static final int BUFFERED = 256;

    private static final long[] NONE = {};

    private final ShardView.Scan scan;
    private final Function<String, Map<String, Set<FieldType>>> fieldsOfShard;

    /** By all fields of a measurement, which many share; used before parts begin. */
    private final Map<Map<String, Set<FieldType>>, Map<String, Set<FieldType>>> scannedOf =
            new IdentityHashMap<>(2);

    private final AnsweredSeries before;
    private final Optional<AnsweredGroups> groups;
    private final long begin;
    private final long end;
    private final Map<String, Map<String, Set<FieldType>>> fields = new HashMap<>();
    private final RoaringBitmap answered = new RoaringBitmap(); // guarded by this, as the rest
    private final RoaringBitmap withRows = new RoaringBitmap();
    private long[] partly = NONE; // entries of a RowTally
    private int partlyCount;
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
        this.groups =
                progress.groupTags()
                        .map(tags ->
                                new AnsweredGroups(
                                        index.catalog(),
                                        tags,
                                        scan.filteredRowsMax(),
                                        snapshot.checkpoint()));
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
        before.removeFrom(series, begin, this::scannedFields, groups);
    }

    private Map<String, Set<FieldType>> scannedFields(String measurement) {
        return scannedOf.computeIfAbsent(fieldsOfShard.apply(measurement), this::scannedAmong);
    }

    private Map<String, Set<FieldType>> scannedAmong(Map<String, Set<FieldType>> all) {
        Map<String, Set<FieldType>> scanned = new HashMap<>();
        for (String field : scan.fields()) {
            Set<FieldType> types = all.get(field);
            if (types != null) {
                scanned.put(field, types);
            }
        }
        return scanned;
    }

    /** Series of these measurements are read, and of no others; before any part begins. */
    synchronized void reads(Supplier<Set<String>> measurements) {
        if (scan.filteredRowsMax() == Long.MAX_VALUE) {
            measurements.get().forEach(name -> fields.put(name, scannedFields(name)));
            fields.values().removeIf(Map::isEmpty); // none of their series is answered here
        }
    }

    /** They are read in so many parts; before any of them begins. */
    synchronized void start(int parts) {
        unfinishedParts = parts;
    }

    /** For a part that begins. */
    Part part() {
        return new Part();
    }

    /**
     * @param entries of a {@link RowTally}
     */
    private synchronized void add(long[] entries, int count) {
        for (int i = 0; i < count; i++) {
            if (RowTally.rows(entries[i]) == Part.ALL) {
                answered.add(RowTally.series(entries[i]));
                continue;
            }
            if (groups.isPresent()) {
                withRows.add(RowTally.series(entries[i]));
            }
            if (partlyCount < RowTally.SERIES_MAX) {
                if (partlyCount == partly.length) {
                    partly = Arrays.copyOf(partly, Math.max(BUFFERED, 2 * partlyCount));
                }
                partly[partlyCount++] = entries[i];
            }
        }
    }

    private synchronized void finishPart() {
        if (--unfinishedParts > 0) {
            return;
        }
        if (partlyCount > 0) {
            long[] given = Arrays.copyOf(partly, partlyCount);
            partly = NONE;
            partlyCount = 0;
            Arrays.sort(given);
            before.count(given, begin, end, scan.filteredRowsMax(), answered);
        }
        if (!answered.isEmpty() || !withRows.isEmpty()) {
            before.add(new AnsweredSeries.Answer(answered, withRows, fields, end));
        }
    }

    /** Takes the series that one part answers. For one thread at a time. */
    final class Part {
        /** In place of a number of rows. */
        private static final int ALL = 0;

        private final long[] entries = new long[BUFFERED];
        private int count;

        void answered(int id) {
            note(RowTally.entry(id, ALL));
        }

        void answered(RoaringBitmap series) {
            synchronized (ShardProgress.this) {
                answered.or(series);
            }
        }

        /** A series has fewer rows here than the limit, and at least one. */
        void partlyAnswered(int id, long rows) {
            note(RowTally.entry(id, rows));
        }

        private void note(long entry) {
            if (count == entries.length) {
                add(entries, count);
                count = 0;
            }
            entries[count++] = entry;
        }

        /** All its series were read; once. */
        void finish() {
            add(entries, count);
            finishPart();
        }
    }
}
