package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileKeys;
import io.annealdb.storage.index.OrderedSeries;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.series.FileSubset;
import io.annealdb.storage.series.SortedSeries;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.roaringbitmap.RoaringBitmap;

/**
 * Chooses where the scans of a snapshot read keys. Where pods come and go, a series file has those
 * of a week scattered among a year's; a block file has its own alone, but can only be read whole.
 */
final class KeySources {
    /** Fewer chunks of series files are read whatever a block file would cost. */
    private static final int CHUNKS_MIN = 128;

    /** A chunk of a series file costs at least as much as so many keys of a block file. */
    private static final int CHUNK_COST = 8;

    private final SeriesListing listing;
    private final Semaphore heapLeft;
    private final Map<BlockFile, FileKeys> read = new ConcurrentHashMap<>();

    /**
     * @param heapLeft for keys of block files, in bytes; without room they are read from series
     *     files
     */
    KeySources(SeriesListing listing, Semaphore heapLeft) {
        this.heapLeft = heapLeft;
        this.listing = listing;
    }

    SeriesListing listing() {
        return listing;
    }

    /**
     * @param some not to be changed from here on
     */
    OrderedSeries inOrder(RoaringBitmap some, List<ShardFile> files) {
        List<FileSubset> scattered = listing.subsets(some);
        long chunks = Each.sum(scattered, FileSubset::chunkCount);
        if (chunks < CHUNKS_MIN) {
            return listing.inOrder(some, scattered);
        }
        RoaringBitmap left = listing.inFiles(some);
        long keysMax = CHUNK_COST * chunks;
        List<SortedSeries> sources = new ArrayList<>();
        for (BlockFile file : mostSharedFirst(files, left)) {
            RoaringBitmap here = RoaringBitmap.and(left, file.ids());
            long keys = file.ids().getLongCardinality();
            // No series costs more than a chunk.
            long worth = Math.min(keysMax, CHUNK_COST * here.getLongCardinality());
            if (keys <= worth && reserve(file)) {
                keysMax -= keys;
                sources.add(read.get(file).of(here));
                left.andNot(here);
            }
        }
        sources.addAll(sources.isEmpty() ? scattered : listing.subsets(left));
        return listing.inOrder(some, sources);
    }

    /** Those that have most of some series first. */
    static List<BlockFile> mostSharedFirst(List<ShardFile> files, RoaringBitmap series) {
        return files.stream()
                .map(ShardFile::file)
                .map(file -> Map.entry(file, RoaringBitmap.andCardinality(file.ids(), series)))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean reserve(BlockFile file) {
        if (!read.containsKey(file) && heapLeft.tryAcquire(FileKeys.heapBytes(file))) {
            read.put(file, new FileKeys(file));
        }
        return read.containsKey(file);
    }

    void close() {
        read.forEach((file, keys) -> {
            keys.release();
            heapLeft.release(FileKeys.heapBytes(file));
        });
        read.clear();
        listing.close();
    }
}
