package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import io.annealdb.points.Delete;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.series.SeriesUnion;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds which of many series have a point that no delete hides. A row that no delete hides is
 * visible, or a later one in its place is: so each file and cache is looked at by itself, and what
 * a file shows is remembered until there is another delete. For one thread.
 */
record VisibleSeries(Snapshot snapshot, SeriesIndex index) {
    private static final int SERIES_PER_CHECKPOINT = 256;

    /** To look at all series of a larger file would take seconds. */
    private static final int SMALL_FILE_SERIES = 1 << 16;

    /** Of such a file, less than one series in so many is looked at by itself. */
    private static final int FEW_SHARE = 16;

    /** So many ranges of time are tried, each in a pass over blocks, before series are read. */
    private static final int RANGES_MAX = 4;

    /** From the first time of some deletes to the last. */
    private record Hull(long first, long last) {
        static Hull of(List<Delete> deletes) {
            return new Hull(
                    deletes.stream().mapToLong(Delete::minTime).min().orElse(Long.MAX_VALUE),
                    deletes.stream().mapToLong(Delete::maxTime).max().orElse(Long.MIN_VALUE));
        }

        double length() {
            return (double) last - first;
        }

        boolean holds(long from, long to) {
            return first <= from && to <= last;
        }
    }

    /**
     * @param series their numbers; those without a visible point are taken out
     */
    void keepIn(RoaringBitmap series) {
        RoaringBitmap hidden = series.clone();
        for (ShardFile file : snapshot.files()) {
            hidden.andNot(shownAmong(file, hidden));
        }
        for (Snapshot.Part cache : snapshot.caches()) {
            if (cache.mark() > 0 && !hidden.isEmpty()) {
                hidden.andNot(shownBy(cache, hidden));
            }
        }
        series.andNot(hidden);
    }

    /** Those of some series that a file shows, and perhaps others. */
    private RoaringBitmap shownAmong(ShardFile file, RoaringBitmap series) {
        BlockFile blocks = file.file();
        if (blocks.seriesCount() > SMALL_FILE_SERIES
                && !snapshot.kept().knowsShownBy(blocks)
                && reaching(file).anyMatch(delete -> !hidesAll(delete, blocks.summary()))) {
            RoaringBitmap asked = RoaringBitmap.and(series, blocks.ids());
            if (FEW_SHARE * asked.getLongCardinality() < blocks.seriesCount()) {
                return shownBy(file, asked);
            }
        }
        return snapshot.kept().shownBy(blocks, () -> shownBy(file, blocks.ids()));
    }

    private Stream<Delete> reaching(ShardFile file) {
        return snapshot.deletes().stream()
                .skip(file.entry().deletesApplied())
                .filter(file.file().summary()::isReachedBy);
    }

    /**
     * @param series of the file
     */
    private RoaringBitmap shownBy(ShardFile file, RoaringBitmap series) {
        BlockFile blocks = file.file();
        Map<Boolean, List<Delete>> whole =
                reaching(file)
                        .collect(
                                Collectors.partitioningBy(
                                        delete -> hidesAll(delete, blocks.summary())));
        RoaringBitmap shown = RoaringBitmap.andNot(series, select(whole.get(true), series));
        RoaringBitmap named = select(whole.get(false), shown);
        RoaringBitmap reached = new RoaringBitmap();
        for (Range<Long> times : HiddenSums.timesOf(whole.get(false)).asRanges()) {
            reached.or(blocks.idsBetween(named, times.lowerEndpoint(), times.upperEndpoint()));
        }
        RoaringBitmap doubtful = within(Hull.of(whole.get(false)), blocks, reached);
        shown.andNot(doubtful);
        removeHidden(whole.get(false), blocks, doubtful);
        Snapshot ofFile = Snapshot.ofFiles(List.of(file), snapshot.kept());
        shown.or(
                new SeriesInTime(
                                ofFile.withCheckpoint(snapshot.checkpoint()),
                                index,
                                Long.MIN_VALUE,
                                Long.MAX_VALUE)
                        .afterDeletes(doubtful));
        return shown;
    }

    /**
     * Takes out series whose rows all lie in the time of one delete that is newer than the file.
     */
    private void removeHidden(List<Delete> deletes, BlockFile file, RoaringBitmap series) {
        Map<Hull, List<Delete>> byTime =
                deletes.stream()
                        .filter(delete -> isNewer(delete, file.summary()))
                        .collect(Collectors.groupingBy(delete -> Hull.of(List.of(delete))));
        byTime.keySet().stream()
                .sorted(Comparator.comparingDouble(Hull::length).reversed())
                .limit(RANGES_MAX)
                .forEach(time ->
                        series.andNot(within(time, file, select(byTime.get(time), series))));
    }

    private static boolean isNewer(Delete delete, FileSummary file) {
        return file.maxStamp().compareTo(delete.stamp()) < 0;
    }

    private static boolean hidesAll(Delete delete, FileSummary file) {
        return isNewer(delete, file)
                && delete.minTime() <= file.minTime()
                && file.maxTime() <= delete.maxTime();
    }

    private RoaringBitmap select(List<Delete> deletes, RoaringBitmap among) {
        return index.catalog()
                .selectHeld(
                        new SeriesPredicate.Any(deletes.stream().map(Delete::series).toList()),
                        among);
    }

    /** Those of a file's series whose rows all lie there. */
    private static RoaringBitmap within(Hull hull, BlockFile file, RoaringBitmap series) {
        SeriesUnion found = new SeriesUnion();
        BitSet places = file.places(series);
        BlockCursor blocks = new BlockCursor(file);
        for (int place = places.nextSetBit(0); place >= 0; place = places.nextSetBit(place + 1)) {
            blocks.select(place, Long.MIN_VALUE, Long.MAX_VALUE);
            if (hull.holds(blocks.oldest(), blocks.newest())) {
                found.accept(file.idAt(place));
            }
        }
        return found.finish();
    }

    /** Only series that the postings of a delete name are looked at, newest row first. */
    private RoaringBitmap shownBy(Snapshot.Part part, RoaringBitmap series) {
        RowCache cache = part.cache();
        RoaringBitmap shown = RoaringBitmap.and(series, cache.ids());
        SeriesPredicate deleted = snapshot.kept().series(cache.minTime(), cache.maxTime());
        RoaringBitmap hidden = new RoaringBitmap();
        int visited = 0;
        for (IntIterator ids = index.catalog().selectHeld(deleted, shown).getIntIterator();
                ids.hasNext(); ) {
            if (++visited % SERIES_PER_CHECKPOINT == 0) {
                snapshot.checkpoint().run();
            }
            CachedSeries held = part.held(ids.next());
            List<Delete> deletes = snapshot.deletesFor(held.key(), held.minTime(), held.maxTime());
            if (!CacheRuns.anyVisible(cache, held, part.mark(), deletes)) {
                hidden.add(held.id());
            }
        }
        shown.andNot(hidden);
        return shown;
    }
}
