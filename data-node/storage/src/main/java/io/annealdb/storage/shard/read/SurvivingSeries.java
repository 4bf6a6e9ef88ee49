package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.roaringbitmap.RoaringBitmap;

/**
 * Applies deletes to many series at once, by the postings of their names. After millions were
 * dropped, a read then pays only for those that are left: it visits no key of the others, and tries
 * no delete on a series that none can reach.
 *
 * @param ids all series that may have a visible row; those with rows in a cache are among them
 * @param snapshot to read them from; not to be closed
 */
public record SurvivingSeries(RoaringBitmap ids, Snapshot snapshot) {
    /** Only the longest ranges of deleted time count, since each costs a pass over bitmaps. */
    private static final int RANGES_MAX = 4;

    /** Beyond a few deletes, selecting by one costs more than trying all on so many series. */
    private static final int SERIES_PER_DELETE = 64;

    private static final int FEW_DELETES = 16;

    /** Both ends included. */
    private record Times(long first, long last) {
        Times within(long from, long to) {
            return new Times(Math.max(first, from), Math.min(last, to));
        }

        double length() {
            return (double) last - first;
        }
    }

    /**
     * @param series is not changed
     * @param from the first time whose rows count, ns
     * @param to the last
     */
    public static SurvivingSeries of(
            Snapshot snapshot, SeriesIndex index, RoaringBitmap series, long from, long to) {
        if (snapshot.kept().size() > FEW_DELETES + series.getCardinality() / SERIES_PER_DELETE
                || snapshot.deletes().stream()
                        .noneMatch(delete -> delete.minTime() <= to && from <= delete.maxTime())) {
            return new SurvivingSeries(series, snapshot);
        }
        RoaringBitmap named = named(snapshot.deletes(), exposed(snapshot, series), index);
        RoaringBitmap undeleted = RoaringBitmap.andNot(series, named);
        RoaringBitmap ids = undeleted.clone();
        Snapshot within = snapshot.between(from, to);
        for (Snapshot.Part part : within.caches()) {
            ids.or(part.cache().idsBetween(named, from, to));
        }
        for (ShardFile file : within.files()) {
            RoaringBitmap left = RoaringBitmap.and(named, file.file().ids());
            left.andNot(ids);
            removeHidden(left, file.file(), snapshot.deletes(), index, new Times(from, to));
            ids.or(left);
        }
        return new SurvivingSeries(ids, snapshot.withUndeleted(undeleted::contains));
    }

    /** The same of all times. */
    public static SurvivingSeries of(Snapshot snapshot, SeriesIndex index, RoaringBitmap series) {
        return of(snapshot, index, series, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Those in a cache, or in a file that was written without one of the deletes that reach it. */
    private static RoaringBitmap exposed(Snapshot snapshot, RoaringBitmap series) {
        RoaringBitmap exposed = new RoaringBitmap();
        for (Snapshot.Part part : snapshot.caches()) {
            exposed.or(RoaringBitmap.and(series, part.cache().ids()));
        }
        for (ShardFile file : snapshot.files()) {
            if (file.isReachedByUnapplied(snapshot.kept())) {
                exposed.or(RoaringBitmap.and(series, file.file().ids()));
            }
        }
        return exposed;
    }

    private static RoaringBitmap named(
            List<Delete> deletes, RoaringBitmap among, SeriesIndex index) {
        return among.isEmpty()
                ? new RoaringBitmap()
                : index.catalog()
                        .selectHeld(
                                new SeriesPredicate.Any(Each.map(deletes, Delete::series)), among);
    }

    /**
     * Removes the series of which one delete hides all that a file has in the time that is read.
     */
    private static void removeHidden(
            RoaringBitmap series,
            BlockFile file,
            List<Delete> deletes,
            SeriesIndex index,
            Times read) {
        Times stored = read.within(file.summary().minTime(), file.summary().maxTime());
        for (Map.Entry<Times, List<Delete>> range : longestRanges(deletes, file, stored)) {
            Times deleted = range.getKey();
            RoaringBitmap hidden =
                    range.getValue().size() == deletes.size()
                            ? series.clone()
                            : named(range.getValue(), series, index);
            if (stored.first < deleted.first) {
                hidden.andNot(file.idsBetween(hidden, stored.first, deleted.first - 1));
            }
            if (deleted.last < stored.last) {
                hidden.andNot(file.idsBetween(hidden, deleted.last + 1, stored.last));
            }
            series.andNot(hidden);
        }
    }

    /** Of the deletes that are stamped above all of a file, by the part of some time they cover. */
    private static List<Map.Entry<Times, List<Delete>>> longestRanges(
            List<Delete> deletes, BlockFile file, Times stored) {
        Map<Times, List<Delete>> byRange = new LinkedHashMap<>();
        for (Delete delete : deletes) {
            Times deleted = stored.within(delete.minTime(), delete.maxTime());
            if (deleted.first <= deleted.last
                    && file.summary().maxStamp().compareTo(delete.stamp()) < 0) {
                byRange.computeIfAbsent(deleted, first -> new ArrayList<>()).add(delete);
            }
        }
        return byRange.entrySet().stream()
                .sorted(Comparator.comparingDouble(range -> -range.getKey().length()))
                .limit(RANGES_MAX)
                .toList();
    }
}
