package io.annealdb.storage.block;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.PinnedFile;
import io.annealdb.storage.merge.RareFields;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * An open block file:
 *
 * <pre>
 *   magic 4 │ version 2 │ blocks, those of a series together │ sections of the footer │ tail
 * </pre>
 *
 * Whoever reads it holds a pin; a file that its shard no longer names is closed, and removed if so
 * wanted, when the last pin goes. Readable by any thread.
 */
public final class BlockFile extends PinnedFile {
    /** Notified of what happens to a file. */
    public interface Observer {
        /** For a file that no shard names: whoever reads damage gets the exception, no more. */
        Observer NONE =
                new Observer() {
                    @Override
                    public void blockRead() {}

                    @Override
                    public void damaged(BlockFile file, String why) {}
                };

        void blockRead();

        /** A block or section fails its checks; the reader gets a {@link DamagedException}. */
        void damaged(BlockFile file, String why);

        /** It has very many series, and {@link #writeIndex} would spare the next start a lot. */
        default void unindexed(BlockFile file) {}

        /** Whether a side file of about so many bytes may be written, on the caller's thread. */
        default boolean allowsSideFile(long bytes) {
            return false;
        }
    }

    /** Of the heap, without its index. */
    private static final long OPEN_BYTES = 4 << 10;

    /** Its shard keeps an entry for each measurement. */
    private static final long HEAP_PER_NAME_BYTE = 16;

    private final Directory directory;
    private final Directory.ReadFile file;
    private final long bytes;
    private final Observer observer;
    private final Sections.Place[] sections;
    private final FileSummary summary;
    private final LazyIndex index;
    private final SeriesPruning pruning;

    /** The section as it is stored: decoded it would take many times as much, in each open file. */
    private final Sections.Packed measurements;

    private final FileStamps stamps = new FileStamps(this);

    private volatile FileStatistics statistics; // null until somebody asks

    private BlockFile(
            Directory directory,
            String path,
            Directory.ReadFile file,
            long bytes,
            Observer observer,
            FileEnds ends,
            SeriesNumbering numbering,
            boolean whole)
            throws IOException {
        super(path);
        this.directory = directory;
        this.file = file;
        this.bytes = bytes;
        this.observer = observer;
        this.sections = ends.places();
        this.summary = ends.summary();
        this.measurements = section(Sections.MEASUREMENTS);
        this.index = new LazyIndex(this);
        this.pruning = new SeriesPruning(this, index);
        try {
            index.open(numbering, whole);
            forEachShape((name, shape) -> {}); // a file whose section is malformed is not opened
        } catch (IOException | RuntimeException e) {
            index.close();
            throw e;
        }
    }

    BlockTable blocks() {
        return index.blocks();
    }

    /** Finds out where its blocks lie, unless another thread does: of many series it takes long. */
    public void loadUnlessBusy() {
        index.loadUnlessBusy();
    }

    /** The same, unless it has so many keys or blocks that this takes long. */
    public void loadIfSmall() {
        index.loadIfSmall();
    }

    Directory directory() {
        return directory;
    }

    /** What its side files name it by. */
    SideFiles.Identity identity() {
        ByteWriter places = new ByteWriter(Sections.COUNT * Sections.ENTRY_BYTES);
        for (Sections.Place place : sections) {
            place.write(places);
        }
        return new SideFiles.Identity(bytes, Sections.crc(places.toBytes()));
    }

    Observer observer() {
        return observer;
    }

    /** When {@link #writeIndex} has work to do; reads nothing. */
    public PendingIndex pendingIndex() {
        return index.pending();
    }

    /**
     * Writes down where the blocks of each series lie, so that the next opening need not find it
     * out. Each kind is tried once; one thread at a time may call this.
     *
     * @param numbers those that the series have here
     * @param provisionally whether it is also written while some series are in no series file
     */
    public void writeIndex(SeriesNumbering numbers, boolean provisionally) throws IOException {
        if (pinUnlessClosed()) {
            try {
                index.write(numbers, provisionally);
            } finally {
                unpin();
            }
        }
    }

    /** The file goes without its index until it is opened again. */
    public void giveUpIndex() {
        index.giveUpWriting();
    }

    /** Writes down what spares a comparison reading all series; no loss if the disk refuses. */
    public void writeSubcells(FileSubcells subcells) {
        if (pinUnlessClosed()) {
            try {
                SubcellFile.writeBeside(this, subcells);
            } finally {
                unpin();
            }
        }
    }

    /** As {@link #writeSubcells} left them; empty if there are none that can be used. */
    public Optional<FileSubcells> subcells() {
        return SubcellFile.readBeside(this);
    }

    /** Whether it is known where the blocks of each series lie. */
    public boolean isLoaded() {
        return index.isLoaded();
    }

    /**
     * Opens a file and checks header, tail and footer; blocks are checked when they are read.
     *
     * @throws DamagedException if it is no whole block file
     * @throws TooNewException if a later version wrote it
     */
    public static BlockFile open(
            Directory directory, String path, Observer observer, ToIntFunction<SeriesKey> idOf)
            throws IOException {
        return open(
                directory,
                path,
                observer,
                (count, keys) -> {
                    int[] ids = new int[count];
                    int at = 0;
                    for (SeriesKey key : keys) {
                        ids[at++] = idOf.applyAsInt(key);
                    }
                    return ids;
                },
                true);
    }

    /** The same; of many series where they lie is read once somebody asks. */
    public static BlockFile openStored(
            Directory directory, String path, Observer observer, SeriesNumbering numbering)
            throws IOException {
        return open(directory, path, observer, numbering, false);
    }

    /**
     * Reads the two ends of a file alone.
     *
     * @param bytes the length that it should have
     * @throws DamagedException if it has another, or does not begin and end as a block file
     */
    public static FileSummary summaryOf(Directory directory, String path, long bytes)
            throws IOException {
        try (Directory.ReadFile file = directory.open(path)) {
            if (file.size() != bytes) {
                throw new DamagedException(
                        path + " has " + file.size() + " bytes instead of " + bytes);
            }
            return FileEnds.read(path, file, bytes).summary();
        }
    }

    /**
     * Opens a file that this node has just written: its series need not be looked up by their keys.
     *
     * @param ids as {@link BlockFileWriter.Written#series} has them
     */
    public static BlockFile openWritten(
            Directory directory, String path, Observer observer, int[] ids) throws IOException {
        BlockFile file = open(directory, path, observer, (count, keys) -> ids, true);
        file.index.noteIfUnwritten();
        return file;
    }

    private static BlockFile open(
            Directory directory,
            String path,
            Observer observer,
            SeriesNumbering numbering,
            boolean whole)
            throws IOException {
        Directory.ReadFile file = directory.open(path);
        try {
            long size = file.size();
            FileEnds ends = FileEnds.read(path, file, size);
            return new BlockFile(directory, path, file, size, observer, ends, numbering, whole);
        } catch (MalformedException | IllegalArgumentException | EOFException e) {
            file.close();
            throw new DamagedException(path + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    Sections.Packed section(int number) throws IOException {
        return sections[number].read(file, bytes);
    }

    /** Reads a section again, and decodes it; what is malformed is damage. */
    <T> T read(int section, Function<Sections.Packed, T> decoder) {
        return read(sections[section], decoder);
    }

    <T> T read(Sections.Place place, Function<Sections.Packed, T> decoder) {
        return whileOpen(() -> decoder.apply(place.read(file, bytes)));
    }

    interface Read<T> {
        T get() throws IOException;
    }

    /** What is malformed or cut short is damage. */
    <T> T whileOpen(Read<T> read) {
        try {
            return read.get();
        } catch (MalformedException | IllegalArgumentException | EOFException e) {
            throw damaged(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(path() + " cannot be read", e);
        }
    }

    /** Notifies its observer; returns what a reader is to throw. */
    public DamagedException damaged(String why) {
        observer.damaged(this, why);
        return new DamagedException(path() + ": " + why);
    }

    public long bytes() {
        return bytes;
    }

    public FileSummary summary() {
        return summary;
    }

    /** Numbers of the series that have a block here; shared, not to be changed. */
    public RoaringBitmap ids() {
        return index.ids();
    }

    /**
     * Spares {@link #ids} the loading of the index.
     *
     * @param ids as this process had them when the file was last open
     */
    public void assumeIds(RoaringBitmap ids) {
        index.assumeIds(ids);
    }

    /**
     * Those of some series that may have a row here in a range of time that overlaps the file's,
     * both ends included.
     */
    public RoaringBitmap idsBetween(RoaringBitmap series, long from, long to) {
        RoaringBitmap held = RoaringBitmap.and(series, ids());
        pruning.keepBetween(held, from, to);
        return held;
    }

    /**
     * Those of some of its series that have a row in a range of time, as far as no block is needed
     * to tell.
     */
    public RoaringBitmap idsKnownBetween(RoaringBitmap series, long from, long to) {
        return pruning.knownBetween(series, from, to);
    }

    /** Those of some series that may have a value of one of some fields here. */
    public RoaringBitmap idsWith(RoaringBitmap series, RareFields fields) {
        RoaringBitmap held = RoaringBitmap.and(series, ids());
        pruning.keepWith(held, fields);
        return held;
    }

    /** Whether {@link #ids} answers without reading. */
    public boolean knowsIds() {
        return index.knowsIds();
    }

    /** Gives each measurement with each of its shapes; decoded for each call. */
    public void forEachShape(BiConsumer<String, Shape> visitor) {
        FileShapes.forEach(measurements, index.shapes(), visitor);
    }

    /** Of its widest shape. */
    int fieldsMax() {
        return Arrays.stream(index.shapes()).mapToInt(Shape::size).max().orElse(0);
    }

    /** The sums of the file's own values. */
    public DigestGrid digest() {
        byte[] section = read(Sections.DIGEST, Sections.Packed::raw);
        return DigestGrid.decode(section, 0, section.length);
    }

    /** Of a section of the footer, unpacked. */
    int rawBytes(int section) {
        return sections[section].rawBytes();
    }

    /** The same as it is stored. */
    int storedBytes(int section) {
        return sections[section].storedBytes();
    }

    public int blockCount() {
        return blocks().blockCount();
    }

    /** About, with the fields of its measurements and without what is cached; reads nothing. */
    public long heapBytes() {
        return OPEN_BYTES
                + index.heapBytes()
                + HEAP_PER_NAME_BYTE * rawBytes(Sections.MEASUREMENTS);
    }

    /** How many blocks of a series reach into a range of time, both ends included. */
    public int blocksIn(int id, long from, long to) {
        BlockCursor blocks = blocksOf(id, from, to);
        int count = 0;
        for (int block = blocks.first(); block < blocks.end(); block++) {
            if (blocks.overlaps(block, from, to)) {
                count++;
            }
        }
        return count;
    }

    /** How many series have a block here. */
    public int seriesCount() {
        return index.series().seriesCount();
    }

    /** The same if it is known without reading. */
    public OptionalInt knownSeriesCount() {
        return index.knownSeriesCount();
    }

    /** Where a series stands among those of the file in the order of keys, from 0; -1 if not. */
    public int place(int id) {
        return index.series().place(id);
    }

    /** The places of some of its series. */
    public BitSet places(RoaringBitmap ids) {
        BitSet places = new BitSet();
        SeriesFinder finder = finder();
        for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
            places.set(finder.place(each.next()));
        }
        return places;
    }

    /** The number of the series that stands at a place in the order of keys. */
    public int idAt(int place) {
        return index.series().idAt(place);
    }

    /** Quicker than {@link #place} for one series after the other. */
    public SeriesFinder finder() {
        return new SeriesFinder(index.series());
    }

    /** As {@link BlockCursor#select}. */
    public BlockCursor blocksOf(int id, long from, long to) {
        return new BlockCursor(this).select(place(id), from, to);
    }

    public BlockCursor blocksOf(int id) {
        return blocksOf(id, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    SeriesTable.Places seriesByPlace() {
        return index.series().new Places();
    }

    FileStatistics statistics() {
        FileStatistics known = statistics;
        return known == null ? openStatistics() : known;
    }

    private synchronized FileStatistics openStatistics() {
        if (statistics == null) {
            Sections.Place section = sections[Sections.STATISTICS];
            statistics =
                    new FileStatistics(
                            this,
                            whileOpen(() -> StatisticsPieces.read(file, section)),
                            SectionCache.OF_PROCESS);
        }
        return statistics;
    }

    /** Takes all that was read or built for it out of the cache. */
    public synchronized void forgetSections() {
        index.evict();
        pruning.evict();
        if (statistics != null) {
            statistics.evict();
        }
        stamps.evict();
    }

    void noteRead() {
        observer.blockRead();
    }

    DamagedException damagedBlock(int block, MalformedException e) {
        return damaged("block " + block + ": " + e.getMessage());
    }

    FileStamps stamps() {
        return stamps;
    }

    /** Bytes of the file as they are. */
    public void read(long position, ByteBuffer into) throws IOException {
        file.read(position, into);
    }

    /**
     * Reads header, tail and every section again.
     *
     * @return how many bytes that were
     * @throws DamagedException if they are not what they were when the file was opened
     */
    long checkFooter() {
        String why;
        try {
            FileEnds now = FileEnds.read(path(), file, file.size());
            boolean same = summary.equals(now.summary()) && Arrays.equals(sections, now.places());
            why = same ? "" : "it is not the file that was opened";
        } catch (MalformedException | DamagedException | EOFException e) {
            why = e.getMessage();
        } catch (IOException e) {
            throw new UncheckedIOException(path() + " cannot be read", e);
        }
        if (!why.isEmpty()) {
            throw damaged(why);
        }
        for (int section = 0; section < Sections.COUNT; section++) {
            read(section, SectionReader::check);
        }
        return bytes - blocksEnd() + BlockFileWriter.HEADER_BYTES;
    }

    /** Where the footer begins. */
    long blocksEnd() {
        return sections[Sections.SERIES].offset();
    }

    @Override
    protected void closeFile() throws IOException {
        forgetSections();
        stamps.close();
        index.close();
        file.close();
    }
}
