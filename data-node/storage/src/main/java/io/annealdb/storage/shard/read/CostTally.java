package io.annealdb.storage.shard.read;

import io.annealdb.points.ScanCost;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.ShardContent;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.HashSet;
import java.util.Set;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Adds up what series have in a range of time, by indexes and caches; decodes no block. */
final class CostTally {
    private static final int SAMPLES = 32;

    /** So many series are all looked at, unless a limit bounds what one of them can give. */
    private static final int UNSAMPLED_MAX = 256;

    /** Of more blocks of a series in a file, an estimate looks at both ends and the middle. */
    private static final int UNSAMPLED_BLOCKS_MAX = 3;

    private final boolean exact;
    private final Snapshot snapshot;
    private final long minTime;
    private final long maxTime;
    private final Set<BlockFile> files = new HashSet<>();
    private long series;
    private long cachedRows;
    private long blocks;
    private long blockBytes;
    private double blockRows;

    private CostTally(Snapshot snapshot, long minTime, long maxTime, boolean exact) {
        this.exact = exact;
        this.snapshot = snapshot;
        this.minTime = minTime;
        this.maxTime = maxTime;
    }

    /** Both ends of the time are included. */
    static ScanCost exact(Snapshot snapshot, RoaringBitmap ids, long minTime, long maxTime) {
        CostTally tally = new CostTally(snapshot, minTime, maxTime, true);
        for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
            tally.add(each.next());
        }
        return new ScanCost(
                tally.series, tally.cachedRows, tally.files.size(), tally.blocks, tally.blockBytes);
    }

    /** By a sample, where the series are many. */
    static ScanEstimate estimate(Snapshot snapshot, RoaringBitmap ids, ShardContent.Scan scan) {
        int count = ids.getCardinality();
        boolean all = count <= UNSAMPLED_MAX && scan.rowsMax() == Long.MAX_VALUE;
        int samples = all ? count : Math.min(count, SAMPLES);
        CostTally tally = new CostTally(snapshot, scan.minTime(), scan.maxTime(), false);
        for (int sample = 0; sample < samples; sample++) {
            tally.add(ids.select((int) ((long) sample * count / samples)));
        }
        double scale = (double) count / Math.max(1, samples);
        return new ScanEstimate(
                samples == count ? tally.series : count,
                Math.round(scale * tally.blocks),
                Math.round(scale * tally.cachedRows),
                Math.round(scale * (tally.cachedRows + tally.blockRows)));
    }

    private void add(int id) {
        long before = cachedRows + blocks;
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(id);
            if (held != null) {
                cachedRows += CacheRuns.count(part.cache(), held, part.mark(), minTime, maxTime);
            }
        }
        for (ShardFile file : snapshot.files()) {
            addBlocks(file.file(), id);
        }
        series += cachedRows + blocks > before ? 1 : 0;
    }

    private void addBlocks(BlockFile file, int id) {
        BlockCursor found = file.blocksOf(id, minTime, maxTime);
        int count = found.end() - found.first();
        long before = blocks;
        if (!exact && found.isOrdered() && count > UNSAMPLED_BLOCKS_MAX) {
            addBlock(found, found.first(), 1);
            addBlock(found, found.first() + count / 2, count - 2);
            addBlock(found, found.end() - 1, 1);
        } else {
            for (int block = found.first(); block < found.end(); block++) {
                addBlock(found, block, 1);
            }
        }
        if (exact && blocks > before) {
            files.add(file);
        }
    }

    /**
     * @param weight how many blocks it stands for
     */
    private void addBlock(BlockCursor found, int block, long weight) {
        long first = found.minTime(block);
        long last = found.maxTime(block);
        if (first <= maxTime && minTime <= last) {
            blocks += weight;
            blockBytes += exact ? found.bytes(block) : 0;
            blockRows += weight * found.rows(block) * share(first, last);
        }
    }

    /** The part of a block's time that lies in the range. */
    private double share(long first, long last) {
        double within = (double) Math.min(last, maxTime) - Math.max(first, minTime);
        return (within + 1) / ((double) last - first + 1);
    }
}
