package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.LaneColumns;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;

/**
 * Finds the first or the last row of series without reading a block: the statistics of a block have
 * both, and where no other block or cache reaches as far, that row is the series' own; a cache
 * knows its newest. For one scan and thread.
 */
final class BlockEdges {
    private final SeriesPlaces places;
    private final Snapshot snapshot;
    private final List<Snapshot.Part> caches;
    private final SeriesReader.Wanted wanted;
    private final SeriesReader reader;

    private final LaneColumns columns = new LaneColumns();
    private long[] values = {}; // by lane

    /**
     * @param places where the series stands that is asked for
     */
    BlockEdges(
            Snapshot snapshot,
            SeriesReader.Wanted wanted,
            SeriesPlaces places,
            SeriesReader reader) {
        this.places = places;
        this.snapshot = snapshot;
        this.caches = snapshot.caches();
        this.wanted = wanted;
        this.reader = reader;
    }

    /** The row that the scan comes to first; null if it takes reading the series. */
    SeriesColumns first(Candidate series, ScanLanes lanes) {
        SeriesColumns row = ofBlocks(series, lanes);
        return row != null || wanted.ascending() ? row : newestCached(series, lanes);
    }

    /**
     * The same row by reading from that end, where a block is cut or deleted in; null if there is
     * none.
     */
    SeriesColumns read(Candidate series, ScanLanes lanes) {
        reader.start(lanes.lanes, series.key(), series.id(), wanted);
        SeriesColumns rows = lanes.next(series.key(), reader, wanted.ascending(), 1);
        return rows == null ? null : rows.rows(new int[1], 1);
    }

    /** The last row where it is in a cache, without a look at those before it. */
    private SeriesColumns newestCached(Candidate series, ScanLanes lanes) {
        long newest = Long.MIN_VALUE;
        Snapshot.Part only = null; // the one cache that reaches so far
        for (Snapshot.Part part : caches) {
            CachedSeries held = part.held(series.id());
            if (held != null && held.maxTime() >= newest) {
                only = held.maxTime() > newest ? part : null;
                newest = held.maxTime();
            }
        }
        long inFiles = newestInFiles();
        if (newest < Math.max(inFiles, wanted.from()) || newest > wanted.to()) {
            return null;
        }
        SeriesColumns row =
                only != null && newest > inFiles ? onlyRow(series, lanes, only, newest) : null;
        return row != null ? row : merged(series, lanes, newest);
    }

    private long newestInFiles() {
        long newest = Long.MIN_VALUE;
        for (int each = 0; each < snapshot.files().size(); each++) {
            newest = Math.max(newest, places.allBlocks(each).newest());
        }
        return newest;
    }

    /** Null unless a cache has one row of that time, which needs no merge. */
    private SeriesColumns onlyRow(
            Candidate series, ScanLanes lanes, Snapshot.Part part, long time) {
        CacheRuns rows =
                CacheRuns.gather(part.cache(), part.held(series.id()), part.mark(), time, time);
        if (rows.rows() != 1
                || !snapshot.deletesFor(series.key(), series.id(), time, time).isEmpty()) {
            return null;
        }
        Feed feed = columns.of(lanes.lanes, rows.shape(0));
        if (feed.isEmpty()) {
            return null;
        }
        int[] fed = feed.byLane();
        rows.values(0, fed, valuesOf(lanes));
        return lanes.row(series.key(), time, fed, values);
    }

    private long[] valuesOf(ScanLanes lanes) {
        if (values.length < lanes.lanes.length) {
            values = new long[lanes.lanes.length];
        }
        return values;
    }

    private SeriesColumns merged(Candidate series, ScanLanes lanes, long newest) {
        reader.start(
                lanes.lanes,
                series.key(),
                series.id(),
                new SeriesReader.Wanted(newest, newest, false, false));
        return lanes.next(series.key(), reader, false, 1);
    }

    private SeriesColumns ofBlocks(Candidate series, ScanLanes lanes) {
        BlockReader file = null;
        int edge = -1;
        long key = Long.MAX_VALUE; // ascends in the order of the scan
        for (int each = 0; each < snapshot.files().size(); each++) {
            BlockCursor blocks =
                    places.blocks(each, wanted.from(), wanted.to()).keepEdge(wanted.ascending());
            for (int block = blocks.first(); block < blocks.end(); block++) {
                long own = key(blocks.minTime(block), blocks.maxTime(block));
                boolean within = blocks.overlaps(block, wanted.from(), wanted.to());
                if (within && own == key) {
                    edge = -1; // both have a row of that time
                } else if (within && own < key) {
                    file = reader.blocksOf(each);
                    edge = block;
                    key = own;
                }
            }
        }
        return edge < 0 || !stands(series, file.index(), edge, key)
                ? null
                : row(series, lanes, file, edge);
    }

    private long key(long minTime, long maxTime) {
        return wanted.ascending() ? minTime : ~maxTime;
    }

    /**
     * Whether the edge of a block lies in the scan's range, and nothing cached or deleted meets it.
     */
    private boolean stands(Candidate series, BlockCursor file, int block, long key) {
        if (key < key(wanted.from(), wanted.to())) {
            return false;
        }
        for (Snapshot.Part part : caches) {
            CachedSeries held = part.held(series.id());
            if (held != null && key(held.minTime(), held.maxTime()) <= key) {
                return false;
            }
        }
        return snapshot.deletesFor(
                        series.key(), series.id(), file.minTime(block), file.maxTime(block))
                .isEmpty();
    }

    private SeriesColumns row(Candidate series, ScanLanes lanes, BlockReader blocks, int block) {
        BlockCursor file = blocks.index();
        Feed feed = columns.of(lanes.lanes, file.shape(block));
        int[] fed = feed.byLane();
        if (feed.isEmpty() || !blocks.edge(block, fed, wanted.ascending(), valuesOf(lanes))) {
            return null;
        }
        long time = wanted.ascending() ? file.minTime(block) : file.maxTime(block);
        return lanes.row(series.key(), time, fed, values);
    }
}
