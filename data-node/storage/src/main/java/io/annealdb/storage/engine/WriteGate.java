package io.annealdb.storage.engine;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.WritesRefusedException;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the engine takes rows.
 *
 * <pre>
 *   open ◀─▶ cache full: above its limit, and it cannot be flushed; looked at again a second later
 *     ▲
 *     ├────▶ heap full: as long as {@link HeapShortage} says
 *     ├────▶ folder gone: until the node is started again
 *     └────▶ read-only: less room on the disk than must stay free; open again an eighth above that
 * </pre>
 *
 * Rows are refused before they are in the log. Deletes are taken while there is any room, queries
 * are answered, and what is in the cache is flushed: room for that is what is kept free. Any
 * thread.
 */
final class WriteGate {
    private static final Logger LOG = LoggerFactory.getLogger(WriteGate.class);

    /** The disk is asked so often at most, and after so many bytes of log. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private static final int LOOKS_PER_RESERVE = 16;
    private static final long SHARE_TO_SPARE = 8;
    private static final long SMALL_MERGE_SHARE = 4;

    private final Directory root;
    private final EngineOptions options;
    private final CacheRelief caches;
    private final HeapShortage heap;
    private final Cooldown looked;
    private final Cooldown flushFailed;
    private long sinceLook;
    private boolean readOnly;
    private volatile String refusal = "";
    private volatile String folderGone = "";

    WriteGate(
            Directory root,
            EngineOptions options,
            InstantSource clock,
            CacheRelief caches,
            HeapShortage heap) {
        this.root = root;
        this.options = options;
        this.caches = caches;
        this.heap = heap;
        this.looked = new Cooldown(clock, LOOK_EVERY);
        this.flushFailed = new Cooldown(clock, LOOK_EVERY);
    }

    /**
     * Called under no lock, before a batch is logged.
     *
     * @param bytes of the batch in the log
     */
    void admit(long bytes) throws WritesRefusedException {
        look(bytes);
        heap.awaitVerdict();
        String why = standingRefusal();
        if (!why.isEmpty()) {
            throw new WritesRefusedException(why);
        }
        relieveCache();
    }

    /** Why rows are refused now; empty if they are taken. */
    Optional<String> refusal() {
        look(0);
        String why = standingRefusal();
        if (why.isEmpty() && caches.bytes() > options.cacheBytesMax()) {
            try {
                relieveCache();
            } catch (WritesRefusedException e) {
                return Optional.of(e.getMessage());
            }
        }
        return why.isEmpty() ? Optional.empty() : Optional.of(why);
    }

    /** So that a node to which nobody writes any more does not stay read-only. */
    void lookIfReadOnly() {
        if (!refusal.isEmpty()) {
            look(0);
        }
    }

    /** What is written would not be found by a start. */
    void folderIsGone() {
        if (!isFolderGone()) {
            folderGone =
                    "the data folder "
                            + root
                            + " was emptied or unmounted while the node ran. Stop the node, put the"
                            + " folder back if you can, and start it: a repair fills what is missing.";
            LOG.error("{}", folderGone);
        }
    }

    boolean isFolderGone() {
        return !folderGone.isEmpty();
    }

    /** As of the last look; empty if there is none. */
    String standingRefusal() {
        String ofDisk = isFolderGone() ? folderGone : refusal;
        return ofDisk.isEmpty() ? heap.refusal() : ofDisk;
    }

    /**
     * Only a flush that fails refuses. After one that did not, what is above the limit is a batch
     * of each other writer at most, and these wait for the next.
     */
    private void relieveCache() throws WritesRefusedException {
        if (caches.bytes() <= options.cacheBytesMax()) {
            return;
        }
        String why = "";
        if (flushFailed.isOver()) {
            try {
                caches.flushLargest();
                return;
            } catch (IOException e) {
                flushFailed.begin();
                why = ": " + e.getMessage();
                LOG.error("The cache is full, and cannot be written into block files", e);
            }
        }
        long held = caches.bytes();
        if (held > options.cacheBytesMax()) {
            throw new WritesRefusedException(
                    "cache-max-memory-size exceeded: ("
                            + held
                            + "/"
                            + options.cacheBytesMax()
                            + "): the cache cannot be written into block files"
                            + why
                            + ". Look at the node's log and disk, or raise [data]"
                            + " cache-max-memory-size.");
        }
    }

    /** Nothing may be written any more that is not needed to keep what was acknowledged. */
    void checkRoom(long bytes) throws IOException {
        if (isFolderGone()) {
            throw new IOException(folderGone);
        }
        if (options.limits().freeBytesMin() == 0) {
            return;
        }
        Directory.Space space = root.space();
        if (space.freeBytes() - bytes < reserve(space)) {
            throw new IOException(
                    "the disk of "
                            + root
                            + " has "
                            + mebibytes(space.freeBytes())
                            + " free; with "
                            + mebibytes(bytes)
                            + " more it would fall below min-free-disk-space. Make room on it.");
        }
    }

    /**
     * Ends a merge when writes, hints or another merge have taken the room that it began with: its
     * unfinished file would keep the node read-only, and then fill the disk.
     */
    RewritePace whileRoomLasts(RewritePace pace) {
        long interval = options.limits().freeBytesMin() / LOOKS_PER_RESERVE;
        AtomicLong unchecked = new AtomicLong();
        return (valuesRead, bytesWritten) -> {
            pace.after(valuesRead, bytesWritten);
            if (unchecked.addAndGet(bytesWritten) > interval) {
                unchecked.set(0);
                checkRoom(0);
            }
        };
    }

    /** While the heap is short, small merges alone go on. */
    void checkHeap(long bytes) throws HeapShortException {
        if (heap.level() != HeapShortage.Level.NONE
                && bytes > options.mergeBytesMax() / SMALL_MERGE_SHARE) {
            throw new HeapShortException(bytes);
        }
    }

    /** Whether little more is left than what must stay free: as much again, at most. */
    boolean isLow() throws IOException {
        Directory.Space space = root.space();
        long reserve = reserve(space);
        return space.freeBytes()
                < reserve + Math.min(reserve, (space.totalBytes() - reserve) / SHARE_TO_SPARE);
    }

    private synchronized void look(long bytes) {
        long reserve = options.limits().freeBytesMin();
        if (reserve == 0) {
            return;
        }
        sinceLook += bytes;
        if (!looked.isOver() && sinceLook < reserve / LOOKS_PER_RESERVE) {
            return;
        }
        looked.begin();
        sinceLook = 0;
        try {
            judge(root.space());
        } catch (IOException e) {
            LOG.warn("How much room {} has cannot be told: {}", root, e.toString());
        }
    }

    private long reserve(Directory.Space space) {
        return options.limits().reserve(space.totalBytes());
    }

    private void judge(Directory.Space space) {
        long reserve = reserve(space);
        long again = reserve + reserve / 8;
        if (space.freeBytes() >= (readOnly ? again : reserve)) {
            if (readOnly) {
                LOG.info("{} has room again, writes are taken.", root);
            }
            readOnly = false;
            refusal = "";
            return;
        }
        String why =
                "this node is read-only: the disk of "
                        + root
                        + " has "
                        + mebibytes(space.freeBytes())
                        + " free, and "
                        + mebibytes(reserve)
                        + " must stay free ([data] min-free-disk-space). Make room on it, drop old"
                        + " data, or write through another node; writes go on by themselves at "
                        + mebibytes(again)
                        + ". Next: df -h "
                        + root;
        if (!readOnly) {
            LOG.error("{}", why);
        }
        readOnly = true;
        refusal = why;
    }

    /** Looks at the disk, also where nobody writes. */
    synchronized boolean isReadOnly() {
        look(0);
        return readOnly;
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
