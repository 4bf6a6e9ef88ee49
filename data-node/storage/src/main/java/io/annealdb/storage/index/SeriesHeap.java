package io.annealdb.storage.index;

import com.google.common.primitives.Ints;
import io.annealdb.storage.series.PostingsCache;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that the series of all databases of a folder share, and what they take of it: the newest
 * of each database, until they go into files. When it is full they are made to go, and fresh rows
 * of new series are refused if that gives no room.
 */
public final class SeriesHeap {
    private static final double WARNING_RATIO = 0.75;

    /** Keys are copied while they go into a file, and new ones come meanwhile. */
    private static final int NEWEST_SHARE = 3;

    /** Of the whole heap, beside the limit. */
    private static final int POSTINGS_SHARE = 64;

    /** And for what is known of the names in files; large postings would evict that. */
    private static final int SUMMARIES_SHARE = 128;

    /** The same for the groups of scans, and the keys that they have unpacked from block files. */
    private static final int SCAN_KEYS_SHARE = 32;

    private final Semaphore scanKeyBytes =
            new Semaphore(Ints.saturatedCast(Runtime.getRuntime().maxMemory() / SCAN_KEYS_SHARE));
    private final PostingsCache postings =
            new PostingsCache(Runtime.getRuntime().maxMemory() / POSTINGS_SHARE);
    private final PostingsCache summaries =
            new PostingsCache(Runtime.getRuntime().maxMemory() / SUMMARIES_SHARE);
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();
    private final List<Runnable> holders = new CopyOnWriteArrayList<>();

    /**
     * @param bytesMax the limit; 0 is none
     */
    public SeriesHeap(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** What is taken of the limit; 0 if there is none. */
    public double ratio() {
        return bytesMax == 0 ? 0 : bytes.get() / (double) bytesMax;
    }

    /** Whether it is time to tell somebody. */
    public boolean isNearlyFull() {
        return ratio() > WARNING_RATIO;
    }

    /** What is taken, about. */
    public long bytes() {
        return bytes.get();
    }

    PostingsCache postings() {
        return postings;
    }

    PostingsCache summaries() {
        return summaries;
    }

    /** Gives back the heap of what can be read again. */
    public void clearCaches() {
        postings.clear();
        summaries.clear();
    }

    Semaphore scanKeyBytes() {
        return scanKeyBytes;
    }

    void add(long more) {
        bytes.addAndGet(more);
    }

    /** Whether the newest series of one database are to go into a file for taking so much. */
    boolean isLargePart(long taken) {
        return bytesMax > 0 && taken >= bytesMax / NEWEST_SHARE;
    }

    boolean isFull() {
        return bytesMax > 0 && bytes.get() >= bytesMax;
    }

    /** Why a fresh row of a new series is refused. */
    String refusal(String origin) {
        return "series-max-memory-size limit exceeded: (%s): %s, drop old shards, or give the node more heap"
                .formatted(bytesMax, origin);
    }

    /**
     * @param pack has a database's newest series go into a file, soon
     */
    void add(Runnable pack) {
        holders.add(pack);
    }

    void remove(Runnable pack) {
        holders.remove(pack);
    }

    /** Has all give back what they can. */
    public void makeRoom() {
        holders.forEach(Runnable::run);
    }
}
