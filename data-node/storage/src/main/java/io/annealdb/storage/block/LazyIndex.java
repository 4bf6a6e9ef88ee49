package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import io.annealdb.points.codec.MalformedException;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.roaringbitmap.RoaringBitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link BlockIndex} of an open file. That of very many series is read once somebody asks: from
 * the {@link IndexFile} if that can be used, else from the footer. Any thread may use it.
 */
final class LazyIndex {
    private static final Logger LOG = LoggerFactory.getLogger(LazyIndex.class);

    /** Of the keys of all series, unpacked: with more a start does not read them. */
    private static final int KEYS_BYTES_MAX = 1 << 18;

    /** With more it is written down where the series lie: see {@link IndexFile}. */
    private static final int UNINDEXED_BYTES_MAX = 1 << 20;

    // Of the heap, for each series and block.
    private static final long SERIES_BYTES = 100;
    private static final long BLOCK_BYTES = 16;

    private final BlockFile file;
    private final SeriesNumbering numbering; // null if the index was read at once
    private final Shape[] shapes;
    private final Lock loading = new ReentrantLock();
    private volatile BlockIndex index; // null until it is read

    /** What the index will say of its series, if that is known before; else null. */
    private volatile RoaringBitmap assumedIds;

    /**
     * @param file whose sections can be read already
     * @param atOnce whether it is read here, however many series there are
     */
    LazyIndex(BlockFile file, SeriesNumbering numbering, boolean atOnce) throws IOException {
        this.file = file;
        if (atOnce || file.rawBytes(Sections.SERIES) <= KEYS_BYTES_MAX) {
            this.numbering = null;
            index = fromFooter(numbering);
            shapes = index.shapes;
        } else {
            this.numbering = numbering;
            shapes = BlockIndex.shapes(file.section(Sections.INDEX));
        }
    }

    BlockIndex get() {
        BlockIndex known = index;
        return known == null ? load() : known;
    }

    boolean isLoaded() {
        return index != null;
    }

    /** Known without loading; shared, not to be changed. */
    Shape[] shapes() {
        return shapes;
    }

    RoaringBitmap ids() {
        RoaringBitmap assumed = assumedIds;
        return index == null && assumed != null ? assumed : get().numbers;
    }

    void assumeIds(RoaringBitmap ids) {
        if (!isLoaded()) {
            assumedIds = ids;
        }
    }

    boolean knowsIds() {
        return isLoaded() || assumedIds != null;
    }

    long heapBytes() {
        BlockIndex known = index;
        return known == null
                ? 0
                : SERIES_BYTES * known.seriesCount() + BLOCK_BYTES * known.blockCount();
    }

    void loadUnlessBusy() {
        if (index == null && loading.tryLock()) {
            try {
                load();
            } finally {
                loading.unlock();
            }
        }
    }

    private BlockIndex load() {
        loading.lock();
        try {
            if (index == null && needsIndexFile()) {
                index = fromIndexFile().orElse(null);
            }
            if (index == null) {
                index = fromFooter(numbering);
                noteIfUnwritten();
            }
            return index;
        } catch (MalformedException | IllegalArgumentException | EOFException e) {
            throw file.damaged(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(file.path() + " cannot be read", e);
        } finally {
            loading.unlock();
        }
    }

    private BlockIndex fromFooter(SeriesNumbering numbers) throws IOException {
        return new BlockIndex(
                file.section(Sections.SERIES),
                file.section(Sections.INDEX),
                file.blocksEnd(),
                numbers);
    }

    private Optional<BlockIndex> fromIndexFile() {
        String from = IndexFile.path(file.path());
        try {
            return Optional.ofNullable(
                    IndexFile.read(file.directory(), from, file.identity(), numbering, shapes));
        } catch (NoSuchFileException | FileNotFoundException e) {
            // An older release wrote the file, or another node, or nobody had the time.
            return Optional.empty();
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            LOG.info("{} is written anew: {}", from, e.getMessage());
            return Optional.empty();
        }
    }

    private boolean needsIndexFile() {
        return file.rawBytes(Sections.SERIES) > UNINDEXED_BYTES_MAX;
    }

    /** No index file stands beside the file: its observer is notified if one should. */
    void noteIfUnwritten() {
        if (needsIndexFile()) {
            file.noteUnindexed();
        }
    }

    /** Writes the index file, unless the numbers cannot be stored. */
    void write(SeriesNumbering numbers) throws IOException {
        long meaning = numbers.store(ids());
        if (meaning != 0) {
            BlockIndex blocks = get();
            IndexFile.write(
                    file.directory(),
                    IndexFile.path(file.path()),
                    file.identity(),
                    meaning,
                    blocks,
                    file.read(
                            Sections.STATISTICS,
                            section ->
                                    BlockStatistics.starts(
                                            blocks, 0, blocks.blockCount(), section)));
        }
    }
}
