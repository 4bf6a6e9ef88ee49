package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import io.annealdb.points.Delete;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds which of many series have a point that no delete hides. A row that no delete hides is
 * visible, or a later one in its place is: so each file and cache is looked at by itself, and what
 * a file shows is remembered until there is another delete. For one thread.
 */
record VisibleSeries(Snapshot snapshot, SeriesIndex index) {
    /** From the first time of some deletes to the last. */
    private record Hull(long first, long last) {
        static Hull of(List<Delete> deletes) {
            return new Hull(
                    deletes.stream().mapToLong(Delete::minTime).min().orElse(Long.MAX_VALUE),
                    deletes.stream().mapToLong(Delete::maxTime).max().orElse(Long.MIN_VALUE));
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
            hidden.andNot(snapshot.kept().shownBy(file.file(), () -> shownBy(file)));
        }
        if (!hidden.isEmpty() && snapshot.hasCachedRows()) {
            hidden.andNot(shownByCaches(hidden));
        }
        series.andNot(hidden);
    }

    private RoaringBitmap shownBy(ShardFile file) {
        BlockFile blocks = file.file();
        FileSummary summary = blocks.summary();
        Map<Boolean, List<Delete>> whole =
                snapshot.deletes().stream()
                        .skip(file.entry().deletesApplied())
                        .filter(summary::isReachedBy)
                        .collect(Collectors.partitioningBy(delete -> hidesAll(delete, summary)));
        RoaringBitmap shown =
                RoaringBitmap.andNot(blocks.ids(), select(whole.get(true), blocks.ids()));
        RoaringBitmap named = select(whole.get(false), shown);
        RoaringBitmap reached = new RoaringBitmap();
        for (Range<Long> times : HiddenSums.timesOf(whole.get(false)).asRanges()) {
            reached.or(blocks.idsBetween(named, times.lowerEndpoint(), times.upperEndpoint()));
        }
        RoaringBitmap doubtful = within(Hull.of(whole.get(false)), blocks, reached);
        shown.andNot(doubtful);
        Snapshot ofFile = Snapshot.ofFiles(List.of(file), snapshot.kept());
        shown.or(read(ofFile.withCheckpoint(snapshot.checkpoint()), doubtful));
        return shown;
    }

    private static boolean hidesAll(Delete delete, FileSummary file) {
        return file.maxStamp().compareTo(delete.stamp()) < 0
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
        RoaringBitmap found = new RoaringBitmap();
        BitSet places = file.places(series);
        BlockCursor blocks = new BlockCursor(file);
        for (int place = places.nextSetBit(0); place >= 0; place = places.nextSetBit(place + 1)) {
            blocks.select(place, Long.MIN_VALUE, Long.MAX_VALUE);
            if (hull.holds(blocks.oldest(), blocks.newest())) {
                found.add(file.idAt(place));
            }
        }
        return found;
    }

    private RoaringBitmap shownByCaches(RoaringBitmap series) {
        RoaringBitmap shown = new RoaringBitmap();
        RoaringBitmap doubtful = new RoaringBitmap();
        for (Snapshot.Part part : snapshot.caches()) {
            part.cache()
                    .forEachSeries(
                            held -> {
                                if (series.contains(held.id())
                                        && CacheRuns.any(part.cache(), held, part.mark())) {
                                    long newest = held.maxTime();
                                    (snapshot.deletesFor(held.key(), newest, newest).isEmpty()
                                                    ? shown
                                                    : doubtful)
                                            .add(held.id());
                                }
                            });
        }
        doubtful.andNot(shown);
        shown.or(read(snapshot, doubtful));
        return shown;
    }

    /** Those of which a row can be read. */
    private RoaringBitmap read(Snapshot from, RoaringBitmap series) {
        return new SeriesInTime(from, index, Long.MIN_VALUE, Long.MAX_VALUE).afterDeletes(series);
    }
}
