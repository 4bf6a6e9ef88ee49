package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.storage.index.SeriesIndex;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/** Which series may have something in a cell that is compared. For one thread. */
final class CellMembers {
    /** Adds each of some series to the bitmap of its bucket. */
    private interface Sorter {
        void sort(RoaringBitmap series, RoaringBitmap[] buckets);
    }

    /**
     * The series that may have a row in some slices of a window, and by bucket these and others.
     */
    private record InTime(
            int window, SliceSet slices, RoaringBitmap series, RoaringBitmap[] buckets) {}

    /** The series that may have a row from one time to another, both included. */
    private record Between(long first, long last, RoaringBitmap series) {}

    private final SurvivingSeries surviving;
    private final GridGeometry geometry;
    private final SubcellSet narrowed;
    private final Sorter sorter;
    private final IntFunction<RoaringBitmap[]> ofSubcells;
    private final RoaringBitmap[] buckets = emptyBuckets();
    private final RoaringBitmap sorted = new RoaringBitmap();
    private InTime whole; // of the whole cell that was asked for last; null before
    private InTime narrow; // the same of a narrowed one
    private Between between; // the same of a range of time

    private CellMembers(
            SurvivingSeries surviving,
            GridGeometry geometry,
            SubcellSet narrowed,
            Sorter sorter,
            IntFunction<RoaringBitmap[]> ofSubcells) {
        this.surviving = surviving;
        this.geometry = geometry;
        this.narrowed = narrowed;
        this.sorter = sorter;
        this.ofSubcells = ofSubcells;
    }

    static CellMembers of(
            SurvivingSeries surviving,
            GridGeometry geometry,
            SnapshotSubcells subcells,
            SubcellSet narrowed) {
        SubcellMembers members = subcells.members(narrowed);
        return new CellMembers(
                surviving, geometry, narrowed, members::sortIntoBuckets, members::ofWindow);
    }

    /** By the hashes of keys. */
    static CellMembers of(SurvivingSeries surviving, GridGeometry geometry, SeriesIndex index) {
        ItemHash hash = new ItemHash(geometry.key());
        Sorter byKey =
                (series, buckets) ->
                        index.catalog()
                                .forEachKey(
                                        series,
                                        (key, id) ->
                                                buckets[GridGeometry.bucket(hash.series(key))].add(
                                                        id));
        return new CellMembers(
                surviving, geometry, SubcellSet.ALL, byKey, window -> emptyBuckets());
    }

    static RoaringBitmap[] emptyBuckets() {
        RoaringBitmap[] buckets = new RoaringBitmap[GridGeometry.BUCKETS];
        Arrays.setAll(buckets, bucket -> new RoaringBitmap());
        return buckets;
    }

    /** Whether all subcells of a cell count. */
    boolean isWhole(int window, int bucket) {
        return narrowed.isWhole(window, bucket);
    }

    RoaringBitmap of(int window, int bucket, SliceSet slices) {
        InTime members = isWhole(window, bucket) ? whole(window, slices) : narrow(window, slices);
        return RoaringBitmap.and(members.buckets[bucket], members.series);
    }

    /** However its cells are narrowed; not to be changed. */
    RoaringBitmap of(SeriesPass.Scope scope) {
        long first = geometry.windowStart(scope.firstWindow());
        long last = geometry.windowLast(scope.lastWindow());
        if (between == null || between.first != first || between.last != last) {
            between =
                    new Between(
                            first,
                            last,
                            surviving.snapshot().idsBetween(surviving.ids(), first, last));
        }
        if (Long.bitCount(scope.buckets()) == GridGeometry.BUCKETS) {
            return between.series;
        }
        sort(between.series);
        RoaringBitmap found = new RoaringBitmap();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            if (scope.contains(bucket)) {
                found.or(RoaringBitmap.and(buckets[bucket], between.series));
            }
        }
        return found;
    }

    private void sort(RoaringBitmap series) {
        sorter.sort(RoaringBitmap.andNot(series, sorted), buckets);
        sorted.or(series);
    }

    private InTime whole(int window, SliceSet slices) {
        if (whole == null || whole.window != window || !whole.slices.equals(slices)) {
            RoaringBitmap series = inTime(surviving.ids(), window, slices);
            sort(series);
            whole = new InTime(window, slices, series, buckets);
        }
        return whole;
    }

    private InTime narrow(int window, SliceSet slices) {
        boolean known = narrow != null && narrow.window == window;
        if (!known || !narrow.slices.equals(slices)) {
            RoaringBitmap[] some = known ? narrow.buckets : ofSubcells.apply(window);
            RoaringBitmap series = RoaringBitmap.and(RoaringBitmap.or(some), surviving.ids());
            RoaringBitmap inSlices = slices.isAll() ? series : inTime(series, window, slices);
            narrow = new InTime(window, slices, inSlices, some);
        }
        return narrow;
    }

    private RoaringBitmap inTime(RoaringBitmap series, int window, SliceSet slices) {
        RoaringBitmap found = new RoaringBitmap();
        for (SliceSet.Span span : slices.spans(geometry, window)) {
            found.or(surviving.snapshot().idsBetween(series, span.first(), span.last()));
        }
        return found;
    }
}
