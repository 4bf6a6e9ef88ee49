package io.annealdb.storage.block;

import com.google.common.base.Suppliers;
import io.annealdb.storage.merge.RareFields;
import io.annealdb.storage.merge.ShapeFilters;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/** Leaves out the series of a file that a read has no use for, where that pays. For any thread. */
final class SeriesPruning {
    /** A scan passes over one series in the time in which so many get their lifetimes. */
    private static final int BUILD_RATIO = 8;

    /** The same for the union of their bitmaps, at worst. */
    private static final int UNION_RATIO = 512;

    /** The same for blocks whose shapes are entered. */
    private static final int BLOCKS_RATIO = 16;

    private final BlockFile file;
    private final LazyIndex index;
    private final LazySection<SeriesLifetimes> lifetimes;
    private final LazySection<SeriesByShape> byShape;
    private final Supplier<ShapeFilters> filters;

    SeriesPruning(BlockFile file, LazyIndex index) {
        this.file = file;
        this.index = index;
        this.filters = Suppliers.memoize(() -> new ShapeFilters(index.shapes()));
        this.lifetimes =
                new LazySection<>(
                        () -> file.seriesCount() / BUILD_RATIO,
                        () -> new SeriesLifetimes(file, index.series()),
                        SeriesLifetimes::heapBytes);
        this.byShape =
                new LazySection<>(
                        () -> file.seriesCount() / BUILD_RATIO + file.blockCount() / BLOCKS_RATIO,
                        () -> new SeriesByShape(file, index.shapes().length),
                        SeriesByShape::heapBytes);
    }

    /** Removes series of the file without a row in a range of time, both ends included. */
    void keepBetween(RoaringBitmap series, long from, long to) {
        if (file.summary().minTime() < from || to < file.summary().maxTime()) {
            lifetimesFor(series).ifPresent(known -> known.keepBetween(series, from, to));
        }
    }

    /** Those of some series of the file that are known to have a row in such a range. */
    RoaringBitmap knownBetween(RoaringBitmap series, long from, long to) {
        return lifetimesFor(series)
                .map(known -> known.withEdgeBetween(series, from, to))
                .orElseGet(RoaringBitmap::new);
    }

    private Optional<SeriesLifetimes> lifetimesFor(RoaringBitmap series) {
        int count = series.getCardinality();
        return count < file.seriesCount() / UNION_RATIO
                ? Optional.empty()
                : lifetimes.forRead(count);
    }

    /** Removes series of the file that have none of some fields there. */
    void keepWith(RoaringBitmap series, RareFields fields) {
        int count = series.getCardinality();
        Optional<BitSet> shapes = fields.shapesAmong(index.shapes(), filters, count);
        if (shapes.isEmpty()) {
            return;
        }
        if (shapes.get().isEmpty()) {
            series.clear();
        } else {
            byShape.forRead(count).ifPresent(known -> known.keepOf(series, shapes.get()));
        }
    }

    void evict() {
        lifetimes.evict();
        byShape.evict();
    }
}
