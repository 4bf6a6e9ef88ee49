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

    /** Of the footer's index, unpacked: with more the table of blocks gets a side file. */
    private static final int RESIDENT_BYTES_MAX = 1 << 19;

    private final BlockFile file;
    private final Lock loading = new ReentrantLock();
    private final List<PageFile> sideFiles = new CopyOnWriteArrayList<>();
    private final SeriesTableFile tableFile;
    private SeriesNumbering numbering; // null if the tables were read at once
    private Shape[] shapes;
    private long shapesBytes;
    private int seriesCount; // estimated if the keys are very many

    private volatile BlockTable blocks; // null until it is read
    private volatile SeriesTable series; // the same; read after the blocks

    /** What the table will say of its series, if that is known before; else null. */
    private volatile RoaringBitmap assumedIds;

    LazyIndex(BlockFile file) {
        this.file = file;
        this.tableFile = new SeriesTableFile(file, sideFiles);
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
        if (hasManySeries() && atOnce) {
            tableFile.markMissing();
        } else if (hasManySeries()) {
            tableFile.find();
        }
        if (atOnce || !hasManySeries() && !hasManyBlocks()) {
            blocks = buildBlocks();
            series = SeriesTable.fromFooter(file, blocks.blockCount(), numbers);
        } else {
            numbering = numbers;
            blocks = hasManyBlocks() ? pagedBlocks().orElse(null) : null;
        }
        shapes = blocks != null ? blocks.shapes() : FileShapes.of(file.section(Sections.INDEX));
        shapesBytes = FileShapes.heapBytes(shapes);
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
        return shapesBytes
                + (series == null ? 0 : series.heapBytes())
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
                series = file.whileOpen(() -> tableFile.read(numbering)).orElse(null);
            }
            if (series == null) {
                series =
                        file.whileOpen(
                                () -> SeriesTable.fromFooter(file, blocks.blockCount(), numbering));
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
        Optional<PageFile> opened = PageFile.open(file, BlockTable.FILE);
        opened.ifPresent(sideFiles::add);
        return opened.map(pages -> BlockTable.paged(file, pages));
    }

    private boolean hasManySeries() {
        return seriesCount > FEW_SERIES_MAX;
    }

    private boolean hasManyBlocks() {
        return file.rawBytes(Sections.INDEX) > RESIDENT_BYTES_MAX;
    }

    /** The table of series has no side file: the observer is notified if it should. */
    void noteIfUnwritten() {
        if (tableFile.isUrgent()) {
            file.observer().unindexed(file);
        }
    }

    PendingIndex pending() {
        return tableFile.pending(knowsIds() ? ids() : null, seriesCount);
    }

    void giveUpWriting() {
        tableFile.giveUp();
    }

    /** As {@link BlockFile#writeIndex}. */
    void write(SeriesNumbering numbers, boolean provisionally) throws IOException {
        tableFile.write(series(), numbers, provisionally);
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
