package io.annealdb.storage.shard.read;

import com.google.common.collect.Lists;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.series.SeriesUnion;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series of a snapshot that have a visible point in a range of time. Mostly the times of
 * a file or a block tell that; values are read only where a delete may hide them. For one thread.
 *
 * @param snapshot best {@link Snapshot#between} these times
 * @param minTime ns, included
 * @param maxTime ns, included
 */
record SeriesInTime(Snapshot snapshot, SeriesIndex index, long minTime, long maxTime) {
    private static final int SERIES_PER_CHECKPOINT = 256;

    /**
     * @param series their numbers; used up
     */
    RoaringBitmap among(RoaringBitmap series) {
        RoaringBitmap found = new RoaringBitmap();
        if (minTime > maxTime) {
            return found;
        }
        RoaringBitmap doubtful =
                index.catalog().selectHeld(snapshot.kept().series(minTime, maxTime), series);
        series.andNot(doubtful);
        // The cheapest first: few series are left for the blocks of a file that the range cuts.
        List<BlockFile> cut = new ArrayList<>();
        for (ShardFile each : snapshot.files()) {
            BlockFile file = each.file();
            if (covers(file.summary().minTime(), file.summary().maxTime())) {
                found.or(RoaringBitmap.and(series, file.ids()));
            } else {
                cut.add(file);
            }
        }
        series.andNot(found);
        for (Snapshot.Part cache : snapshot.caches()) {
            found.or(inCache(cache, series));
            series.andNot(found);
        }
        for (BlockFile file : Lists.reverse(cut)) {
            RoaringBitmap possible = file.idsBetween(series, minTime, maxTime);
            RoaringBitmap known = file.idsKnownBetween(possible, minTime, maxTime);
            possible.andNot(known);
            found.or(known);
            found.or(inBlocks(file, possible));
            series.andNot(found);
        }
        if (!doubtful.isEmpty()) {
            found.or(afterDeletes(snapshot.idsBetween(doubtful, minTime, maxTime)));
        }
        return found;
    }

    private boolean covers(long first, long last) {
        return minTime <= first && last <= maxTime;
    }

    /** In the order of the file, so that blocks are read together. */
    private RoaringBitmap inBlocks(BlockFile file, RoaringBitmap series) {
        if (series.isEmpty()) {
            return series;
        }
        BitSet places = file.places(series);
        SeriesUnion found = new SeriesUnion();
        BlockReader reader = new BlockReader(file, true, ColumnArrays.usedAgain());
        int visited = 0;
        for (int place = places.nextSetBit(0); place >= 0; place = places.nextSetBit(place + 1)) {
            if (++visited % SERIES_PER_CHECKPOINT == 0) {
                snapshot.checkpoint().run();
            }
            BlockCursor blocks = reader.index().select(place, minTime, maxTime);
            for (int block = blocks.first(); block < blocks.end(); block++) {
                if (reader.hasRowBetween(block, minTime, maxTime)) {
                    found.accept(file.idAt(place));
                    break;
                }
            }
        }
        return found.finish();
    }

    private RoaringBitmap inCache(Snapshot.Part cache, RoaringBitmap series) {
        RoaringBitmap found = new RoaringBitmap();
        RoaringBitmap asked =
                series.getCardinality() < SnapshotSeries.LISTED_MIN
                        ? series
                        : RoaringBitmap.and(series, cache.cache().ids());
        for (IntIterator ids = asked.getIntIterator(); ids.hasNext(); ) {
            CachedSeries held = cache.held(ids.next());
            if (held != null && hasRow(cache, held)) {
                found.add(held.id());
            }
        }
        return found;
    }

    /** Mostly the range ends at the present, and the newest row decides. */
    private boolean hasRow(Snapshot.Part cache, CachedSeries held) {
        long newest = held.maxTime();
        return minTime < newest && newest <= maxTime
                || CacheRuns.count(cache.cache(), held, cache.mark(), minTime, maxTime) > 0;
    }

    /** Reads each of some series, unless it is deleted as a whole. */
    RoaringBitmap afterDeletes(RoaringBitmap series) {
        RoaringBitmap found = new RoaringBitmap();
        SeriesReader reader = new SeriesReader(snapshot);
        SeriesReader.Wanted wanted = new SeriesReader.Wanted(minTime, maxTime, true, false);
        index.catalog()
                .forEachKey(
                        SurvivingSeries.of(snapshot, index, series, minTime, maxTime).ids(),
                        (key, id) -> {
                            reader.startAll(key, id, wanted);
                            if (reader.next()) {
                                found.add(id);
                            }
                        });
        return found;
    }
}
