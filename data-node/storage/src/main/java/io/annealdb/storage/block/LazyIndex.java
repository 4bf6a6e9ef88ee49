package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.roaringbitmap.RoaringBitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link SeriesTable} and the {@link BlockTable} of an open file. Small ones are read from the
 * footer into the heap. Large ones wait until somebody asks, and are read page by page from side
 * files: a query of one series must not cost by all blocks of a year. Any thread may use it.
 */
final class LazyIndex implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LazyIndex.class);

    /** With more series an opening looks up no keys, and their table gets a side file. */
    private static final int FEW_SERIES_MAX = 256;

    /** Of the keys of all series, unpacked: with more they are many, and are not counted. */
    private static final int KEYS_BYTES_MAX = 1 << 18;

    /** Without the bytes that a key shares with the one before. */
    private static final int USUAL_KEY_BYTES = 32;

    /** With more the side file does not wait until its series are in series files. */
    private static final int UNINDEXED_BYTES_MAX = 1 << 20;

    /** Of the footer's index, unpacked: with more the table of blocks gets a side file. */
    private static final int RESIDENT_BYTES_MAX = 1 << 19;

    private final BlockFile file;
    private final Lock loading = new ReentrantLock();
    private final List<PageFile> sideFiles = new CopyOnWriteArrayList<>();
    private SeriesNumbering numbering; // null if the tables were read at once
    private Shape[] shapes;
    private int seriesCount; // estimated if the keys are very many

    /** Whether the table of series is to get a side file, which has not been tried yet. */
    private volatile boolean unindexed;

    private volatile BlockTable blocks; // null until it is read
    private volatile SeriesTable series; // the same; read after the blocks

    /** What the table will say of its series, if that is known before; else null. */
    private volatile RoaringBitmap assumedIds;

    LazyIndex(BlockFile file) {
        this.file = file;
    }

    /**
     * To be called once, before anything else.
     *
     * @param atOnce whether both tables are read from the footer here, however large they are
     */
    void open(SeriesNumbering numbers, boolean atOnce) throws IOException {
        seriesCount =
                isCounted()
                        ? SeriesCursor.count(file.section(Sections.SERIES))
                        : Math.max(
                                FEW_SERIES_MAX + 1,
                                file.rawBytes(Sections.SERIES) / USUAL_KEY_BYTES);
        unindexed = hasManySeries() && (atOnce || !PageFile.exists(file, SeriesTable.FILE));
        if (atOnce || !hasManySeries() && !hasManyBlocks()) {
            blocks = buildBlocks();
            series = SeriesTable.fromFooter(file, blocks.blockCount(), numbers);
        } else {
            numbering = numbers;
            blocks = hasManyBlocks() ? pagedBlocks().orElse(null) : null;
        }
        shapes = blocks != null ? blocks.shapes() : FileShapes.of(file.section(Sections.INDEX));
    }

    BlockTable blocks() {
        if (blocks == null) {
            load();
        }
        return blocks;
    }

    SeriesTable series() {
        if (series == null) {
            load();
        }
        return series;
    }

    boolean isLoaded() {
        return series != null;
    }

    /** Known without loading; shared, not to be changed. */
    Shape[] shapes() {
        return shapes;
    }

    RoaringBitmap ids() {
        RoaringBitmap assumed = assumedIds;
        return series == null && assumed != null ? assumed : series().numbers;
    }

    void assumeIds(RoaringBitmap ids) {
        if (!isLoaded()) {
            assumedIds = ids;
        }
    }

    boolean knowsIds() {
        return isLoaded() || assumedIds != null;
    }

    /** Empty if it would take the loading of very many keys. */
    OptionalInt knownSeriesCount() {
        if (isLoaded()) {
            return OptionalInt.of(series.seriesCount());
        }
        return isCounted() ? OptionalInt.of(seriesCount) : OptionalInt.empty();
    }

    private boolean isCounted() {
        return file.rawBytes(Sections.SERIES) <= KEYS_BYTES_MAX;
    }

    void loadIfSmall() {
        if (isCounted() && !hasManyBlocks()) {
            series();
        }
    }

    long heapBytes() {
        return (series == null ? 0 : series.heapBytes())
                + (blocks == null ? 0 : blocks.heapBytes());
    }

    void loadUnlessBusy() {
        if (series == null && loading.tryLock()) {
            try {
                load();
            } finally {
                loading.unlock();
            }
        }
    }

    private void load() {
        if (!file.pinUnlessClosed()) {
            throw new UncheckedIOException(new IOException(file.path() + " is closed"));
        }
        try {
            loadPinned();
        } finally {
            file.unpin();
        }
    }

    private void loadPinned() {
        loading.lock();
        try {
            if (blocks == null) {
                blocks = file.whileOpen(this::buildBlocks);
            }
            if (series == null && hasManySeries()) {
                series = file.whileOpen(this::pagedSeries).orElse(null);
            }
            if (series == null) {
                series =
                        file.whileOpen(
                                () -> SeriesTable.fromFooter(file, blocks.blockCount(), numbering));
                unindexed = hasManySeries();
                noteIfUnwritten();
            }
        } finally {
            loading.unlock();
        }
    }

    /** Its side file is written at once: a query may ask for the tables of a year in a moment. */
    private BlockTable buildBlocks() throws IOException {
        if (hasManyBlocks() && file.observer().allowsSideFile(file.rawBytes(Sections.INDEX))) {
            try {
                BlockTable.writeBeside(file);
                Optional<BlockTable> paged = pagedBlocks();
                if (paged.isPresent()) {
                    return paged.get();
                }
            } catch (IOException e) {
                LOG.info("The index of {} stays in the heap: {}", file.path(), e.getMessage());
            }
        }
        return BlockTable.fromFooter(file);
    }

    private Optional<BlockTable> pagedBlocks() {
        return openBeside(BlockTable.FILE).map(pages -> BlockTable.paged(file, pages));
    }

    private Optional<SeriesTable> pagedSeries() throws IOException {
        Optional<PageFile> pages = openBeside(SeriesTable.FILE);
        if (pages.isEmpty()) {
            return Optional.empty();
        }
        Optional<SeriesTable> table = SeriesTable.paged(file, pages.get(), numbering);
        if (table.isEmpty()) {
            sideFiles.remove(pages.get());
            pages.get().close();
        }
        return table;
    }

    private Optional<PageFile> openBeside(PageFile.Kind kind) {
        Optional<PageFile> pages = PageFile.open(file, kind);
        pages.ifPresent(sideFiles::add);
        return pages;
    }

    private boolean hasManySeries() {
        return seriesCount > FEW_SERIES_MAX;
    }

    private boolean hasManyKeys() {
        return file.rawBytes(Sections.SERIES) > UNINDEXED_BYTES_MAX;
    }

    private boolean hasManyBlocks() {
        return file.rawBytes(Sections.INDEX) > RESIDENT_BYTES_MAX;
    }

    /** The table of series has no side file: the observer is notified if it should. */
    void noteIfUnwritten() {
        if (hasManyKeys()) {
            file.observer().unindexed(file);
        }
    }

    /** Series that have not been read may be in any series file. */
    PendingIndex pending() {
        return unindexed
                ? new PendingIndex(knowsIds() ? end(ids()) : 1, seriesCount)
                : PendingIndex.NONE;
    }

    private static int end(RoaringBitmap ids) {
        return ids.isEmpty() ? 0 : ids.last() + 1;
    }

    void giveUpWriting() {
        unindexed = false;
    }

    /** Moves the table of series into its side file, unless the numbers cannot be stored. */
    void write(SeriesNumbering numbers) throws IOException {
        RoaringBitmap ids = series().numbers;
        if (!unindexed || !hasManyKeys() && end(ids) > numbers.storedEnd()) {
            return;
        }
        giveUpWriting();
        long meaning = numbers.store(ids);
        // Asked last: the shard may have been dropped meanwhile.
        if (meaning != 0 && file.observer().allowsSideFile(0)) {
            series.writeBeside(file, meaning);
            Optional<PageFile> pages = openBeside(SeriesTable.FILE);
            if (pages.isPresent()) {
                pages.get().takeHead();
                series.moveTo(file, pages.get(), numbers);
            }
        }
    }

    /** Takes its pages out of the cache. */
    void evict() {
        sideFiles.forEach(PageFile::evict);
    }

    @Override
    public void close() {
        sideFiles.forEach(PageFile::close);
    }
}
