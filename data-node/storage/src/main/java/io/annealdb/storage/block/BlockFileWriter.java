package io.annealdb.storage.block;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.merge.MergedRows;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Writes a block file, series by series in ascending order of their keys, each in order of time.
 * What it is given is merged: of one series, time, field and type there is one value.
 */
public final class BlockFileWriter implements Closeable {
    static final byte[] MAGIC = {'A', 'N', 'B', 'F'};
    static final int VERSION = 2;
    static final int HEADER_BYTES = 6;
    private static final int WRITE_BYTES = 1 << 17;

    /** Most files are small; the buffer grows for others. */
    private static final int FIRST_BYTES = 1 << 13;

    private final Directory.AppendFile file;
    private final CRC32C fileCrc = new CRC32C();
    private final ByteWriter out = new ByteWriter(FIRST_BYTES);
    private final BlockEncoder encoder = new BlockEncoder();
    private final FooterBuilder footer = new FooterBuilder();
    private final FragmentSorter fragments;
    private final FileSums sums;
    private final int rowsPerBlock;
    private final StampNumbers stamps = new StampNumbers();
    private long written;

    private SeriesKey series;
    private int seriesId;
    private final IntStream.Builder ids = IntStream.builder();
    private boolean anyBlock;
    private int subcellsFrom = Integer.MAX_VALUE;

    /**
     * What was written.
     *
     * @param series the node's own numbers of the series, in the order of their keys
     */
    public record Written(long bytes, int crc32c, FileSummary summary, int[] series) {}

    public BlockFileWriter(
            Directory directory, String path, GridGeometry geometry, int rowsPerBlock)
            throws IOException {
        this.sums = new FileSums(geometry);
        this.rowsPerBlock = rowsPerBlock;
        this.fragments = new FragmentSorter(rowsPerBlock, stamps);
        directory.remove(path);
        this.file = directory.append(path);
        writeEnd();
    }

    private void writeEnd() {
        out.writeBytes(MAGIC, 0, MAGIC.length);
        out.writeByte(VERSION);
        out.writeByte(VERSION >>> 8);
    }

    /** Has the subcells summed of a file that is to {@link #expect} more series than that. */
    public void sumSubcellsFrom(int series) {
        subcellsFrom = series;
    }

    /** To be called before the first series: so many may come. */
    public void expect(int series) {
        if (series > subcellsFrom) {
            sums.keepSubcells(series);
        }
    }

    /**
     * Begins with the stored sums of a file, after {@link #expect}. Each of its blocks must then be
     * written without being hashed, or be subtracted: see {@link BlockTransfer}.
     *
     * @return false if they cannot be used
     */
    public boolean inherit(BlockFile input) {
        return sums.inherit(input);
    }

    /** What is to lie beside the file once it is finished. */
    public Optional<FileSubcells> subcells() {
        return sums.subcells();
    }

    /**
     * Begins a series; its key is above that of the one before.
     *
     * @param id the node's own number of it, which the file does not tell
     */
    public void startSeries(SeriesKey key, int id) {
        if (series != null
                && !key.startsAs(series)
                && !key.measurement().equals(series.measurement())) {
            fragments.startMeasurement();
        }
        series = key;
        seriesId = id;
        anyBlock = false;
        sums.startSeries(key);
    }

    /** Adds rows, in order of time after those before. */
    public void add(MergedRows rows) throws IOException {
        sums.add(rows);
        addInherited(rows);
    }

    /** The same of rows whose sums were {@linkplain #inherit inherited}. */
    public void addInherited(MergedRows rows) throws IOException {
        fragments.start(rows);
        ShapeBuffer full;
        while ((full = fragments.fill()) != null) {
            writeBlock(full);
        }
        makeRoom();
    }

    /**
     * Adds the rows of a block whose sums were inherited, after those in the buffer of its shape.
     */
    void append(DecodedBlock block, ShapeBuffer buffer) throws IOException {
        for (int row = 0; row < block.rows(); ) {
            if (buffer.isFull()) {
                writeBlock(buffer);
            }
            int count = block.fitting(row, buffer);
            fragments.reserve(buffer, count);
            block.append(row, count, buffer);
            row += count;
        }
        if (buffer.isFull()) {
            writeBlock(buffer);
        }
        makeRoom();
    }

    /** The same as a block of its own, without decoding its values. */
    void copy(BlockSource source, SeriesBlocks.Block block, ShapeBuffer buffer) throws IOException {
        if (buffer.size > 0) {
            writeBlock(buffer);
        }
        beginBlock();
        BlockDecoder stored = source.open(block.number());
        int length = encoder.copy(stored, source.stamps(stored), out);
        ByteWriter statistics =
                footer.block(
                        buffer.shape,
                        buffer.shapeNumber,
                        length,
                        block.rows(),
                        block.minTime(),
                        block.maxTime());
        source.statisticsAround(block.number()).copy(block.number(), statistics);
        makeRoom();
    }

    StampNumbers stamps() {
        return stamps;
    }

    FileSums sums() {
        return sums;
    }

    ShapeBuffer buffer(Shape shape) {
        return fragments.buffer(shape);
    }

    boolean admits(Shape shape) {
        return fragments.admits(shape);
    }

    int rowsMax(Shape shape) {
        return ShapeBuffer.rowsMax(shape.size(), rowsPerBlock);
    }

    private void makeRoom() throws IOException {
        if (fragments.makeRoom()) {
            writeFilled();
        }
    }

    public void endSeries() throws IOException {
        writeFilled();
    }

    private void writeFilled() throws IOException {
        for (ShapeBuffer buffer : fragments.filled()) {
            if (buffer.size > 0) {
                writeBlock(buffer);
            }
        }
        fragments.filled().clear();
    }

    private void writeBlock(ShapeBuffer rows) throws IOException {
        beginBlock();
        footer.block(rows, encoder.encode(rows, out));
        rows.clear();
    }

    private void beginBlock() throws IOException {
        if (!anyBlock) {
            footer.series(series);
            ids.add(seriesId);
            sums.keepSeries();
            anyBlock = true;
        }
        if (out.size() >= WRITE_BYTES) {
            writeOut();
        }
    }

    private void writeOut() throws IOException {
        write(out.array(), out.size());
        out.clear();
    }

    private void write(byte[] bytes, int length) throws IOException {
        fileCrc.update(bytes, 0, length);
        file.write(ByteBuffer.wrap(bytes, 0, length));
        written += length;
    }

    /** Encoded so far, on disk or on the way there. */
    public long bytes() {
        return written + out.size();
    }

    /** Of the blocks so far, unpacked: with few rows in each, more than their values take. */
    public long statisticsBytes() {
        return footer.statisticsBytes();
    }

    /** Whether no row was added. */
    public boolean isEmpty() {
        return footer.rows() == 0;
    }

    /** Ends the file; it is on disk, but not its name. */
    public Written finish() throws IOException {
        writeOut();
        FileSummary summary = footer.summary(sums.geometry(), stamps.table());
        DigestGrid grid = sums.grid();
        if (grid.total().values() != summary.values()) {
            throw new IOException(
                    "a new block file has "
                            + summary.values()
                            + " values, but its sums count "
                            + grid.total().values()
                            + "; it is discarded. Check the shard's files with anneal inspect.");
        }
        Sections.Packed[] sections = footer.sections(stamps.table(), grid);
        Sections.Place[] places = new Sections.Place[sections.length];
        for (int i = 0; i < sections.length; i++) {
            byte[] stored = sections[i].stored();
            places[i] =
                    new Sections.Place(
                            written, stored.length, sections[i].rawBytes(), Sections.crc(stored));
            write(stored, stored.length);
        }

        writeTail(places, summary);
        writeOut();
        file.force();
        return new Written(written, (int) fileCrc.getValue(), summary, ids.build().toArray());
    }

    private void writeTail(Sections.Place[] places, FileSummary summary) {
        for (Sections.Place place : places) {
            place.write(out);
        }
        summary.write(out);
        out.writeInt(Sections.crc(Arrays.copyOf(out.array(), out.size())));
        writeEnd();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            footer.close();
        }
    }
}
