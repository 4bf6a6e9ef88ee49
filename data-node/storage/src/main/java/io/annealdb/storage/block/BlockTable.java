package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.log.LogFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Where each block of a file lies, and its shape, rows and times, in a few bytes a block. */
final class BlockTable {
    static final PageFile.Kind FILE = new PageFile.Kind(".offsets", new LogFormat("ANBO", 1));

    static final int SHAPE = 0;
    static final int OFFSET = 1;
    static final int LENGTH = 2;
    static final int ROWS = 3;
    static final int MIN_TIME = 4;
    static final int SPAN = 5;

    /** How many blocks right before it each end before the next begins. */
    static final int ORDERED = 6;

    private static final int COLUMNS = 7;

    private final Shape[] shapes;
    private final IndexTable table;

    private BlockTable(Shape[] shapes, IndexTable table) {
        this.shapes = shapes;
        this.table = table;
    }

    /** In the heap. */
    static BlockTable fromFooter(BlockFile file) throws IOException {
        try (SectionReader in = new SectionReader(file.section(Sections.INDEX))) {
            Shape[] shapes = FileShapes.read(in);
            List<IndexPage> pages = new ArrayList<>();
            readBlocks(in, shapes, file.blocksEnd(), pages::add);
            return new BlockTable(shapes, new IndexTable(pages));
        }
    }

    /** Writes the side file from the footer, a page at a time. */
    static void writeBeside(BlockFile file) throws IOException {
        try (SectionReader in = new SectionReader(file.section(Sections.INDEX))) {
            Shape[] shapes = FileShapes.read(in);
            PageFile.write(
                    file,
                    FILE,
                    (pages, head) -> {
                        head.writeUnsigned(readBlocks(in, shapes, file.blocksEnd(), pages));
                        FileShapes.write(shapes, head);
                    });
        }
    }

    /** Over a side file that was just opened. */
    static BlockTable paged(BlockFile file, PageFile pages) {
        ByteReader head = pages.takeHead();
        int count = head.readCount(Integer.MAX_VALUE, "blocks");
        byte[] shapes = head.readBytes(head.remaining());
        IndexTable table = new IndexTable(count);
        table.moveTo(pages, 0, () -> file.whileOpen(() -> fromFooter(file)).table);
        return new BlockTable(FileShapes.of(new Sections.Packed(shapes, shapes.length)), table);
    }

    /** Returns how many there are. */
    private static int readBlocks(
            SectionReader section, Shape[] shapes, long dataEnd, IndexPage.Sink pages)
            throws IOException {
        int count = section.readCount("blocks");
        IndexPage.Builder rows = new IndexPage.Builder(count, COLUMNS, pages);
        long offset = BlockFileWriter.HEADER_BYTES;
        long minTime = 0;
        long maxTime = Long.MAX_VALUE;
        int ordered = 0;
        for (int block = 0; block < count; block++) {
            ByteReader in = section.next(COLUMNS * SectionReader.NUMBER_BYTES);
            int shape = in.readCount(shapes.length - 1L, "shapes");
            if (shapes[shape] == null) {
                throw new MalformedException("a block of no shape");
            }
            int length = in.readCount(Integer.MAX_VALUE - 64, "bytes of a block");
            rows.add(shape).add(offset).add(length).add(in.readCount(1 << 24, "rows of a block"));
            minTime += in.readZigzag();
            ordered = maxTime < minTime ? ordered + 1 : 0;
            maxTime = minTime + in.readUnsigned();
            rows.add(minTime).add(maxTime - minTime).add(ordered).endRow();
            offset += length;
        }
        section.end();
        if (offset != dataEnd) {
            throw new MalformedException(
                    "blocks end at " + offset + ", footer begins at " + dataEnd);
        }
        return count;
    }

    /** By their numbers; shared, not to be changed. */
    Shape[] shapes() {
        return shapes;
    }

    IndexPage page(int number) {
        return table.page(number);
    }

    int blockCount() {
        return table.rows();
    }

    long heapBytes() {
        return table.heapBytes();
    }
}
