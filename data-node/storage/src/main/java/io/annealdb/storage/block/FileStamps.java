package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.merge.StampTable;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stamps that the rows of a file number, one for each write that it has rows of. Thousands of
 * agents make millions of them, so large tables are read page by page from a side file. That is
 * written when a read first needs a stamp: most never do. For any thread.
 */
final class FileStamps implements Closeable {
    static final PageFile.Kind FILE = new PageFile.Kind(".stamps", new LogFormat("ANBS", 1));

    private static final Logger LOG = LoggerFactory.getLogger(FileStamps.class);

    /** Of the section, unpacked: a reader may hold such a table of each file of a shard. */
    private static final int WHOLE_BYTES_MAX = 1 << 16;

    private static final int COUNTER_BITS = 16;

    // Four narrow columns take less than two wide ones.
    private static final int MILLIS = 0;
    private static final int COUNTER = 1;
    private static final int NODE = 2;
    private static final int INCARNATION = 3;
    private static final int COLUMNS = 4;

    private final BlockFile file;
    private volatile Reference<StampTable> whole; // null until somebody asks
    private volatile PageFile pages; // null without a side file
    private volatile IndexTable paged; // the same
    private volatile Reference<IndexTable> packed; // where there is no room for a side file

    FileStamps(BlockFile file) {
        this.file = file;
    }

    boolean areMany() {
        return file.rawBytes(Sections.STAMPS) > WHOLE_BYTES_MAX;
    }

    /** All of them, 16 bytes each; whoever needs them for many blocks holds them. */
    synchronized StampTable whole() {
        StampTable known = whole == null ? null : whole.get();
        if (known == null) {
            known = file.whileOpen(this::readWhole);
            SectionCache.OF_PROCESS.remove(whole);
            whole = SectionCache.OF_PROCESS.add(known, known.bytes());
        }
        return known;
    }

    private StampTable readWhole() throws IOException {
        try (SectionReader in = new SectionReader(file.section(Sections.STAMPS))) {
            int count = in.readCount("stamps");
            StampTable table = new StampTable(count);
            read(in, count, table::append);
            return table;
        }
    }

    private interface Sink {
        void add(long hlc, long rest) throws IOException;
    }

    private static void read(SectionReader section, int count, Sink sink) throws IOException {
        long hlc = 0;
        long rest = 0;
        for (int i = 0; i < count; i++) {
            ByteReader in = section.next(2 * SectionReader.NUMBER_BYTES);
            hlc += in.readZigzag();
            rest += in.readZigzag();
            sink.add(hlc, rest);
        }
    }

    /** The table for {@link #pick}; to be held as {@link #whole} is. */
    IndexTable table() {
        IndexTable known = paged;
        return known != null ? known : openTable();
    }

    private synchronized IndexTable openTable() {
        IndexTable known = paged != null || packed == null ? paged : packed.get();
        if (known != null) {
            return known;
        }
        pages = PageFile.open(file, FILE).or(() -> file.whileOpen(this::writeBeside)).orElse(null);
        if (pages == null) {
            known = inHeap();
            packed = SectionCache.OF_PROCESS.add(known, known.heapBytes());
        } else {
            known = new IndexTable(pages.takeHead().readCount(Integer.MAX_VALUE, "stamps"));
            known.moveTo(pages, 0, this::inHeap);
            paged = known;
        }
        return known;
    }

    private Optional<PageFile> writeBeside() {
        if (!file.observer().allowsSideFile(file.rawBytes(Sections.STAMPS))) {
            return Optional.empty();
        }
        try {
            PageFile.write(file, FILE, (sink, head) -> head.writeUnsigned(readPages(sink)));
        } catch (IOException e) {
            LOG.info("The stamps of {} stay in the heap: {}", file.path(), e.getMessage());
        }
        return PageFile.open(file, FILE);
    }

    private IndexTable inHeap() {
        List<IndexPage> all = new ArrayList<>();
        file.whileOpen(() -> readPages(all::add));
        return new IndexTable(all);
    }

    /** Returns how many stamps there are. */
    private int readPages(IndexPage.Sink sink) throws IOException {
        try (SectionReader in = new SectionReader(file.section(Sections.STAMPS))) {
            int count = in.readCount("stamps");
            IndexPage.Builder rows = new IndexPage.Builder(count, COLUMNS, sink);

            read(
                    in,
                    count,
                    (hlc, rest) ->
                            rows.add(hlc >>> COUNTER_BITS)
                                    .add(hlc & (1 << COUNTER_BITS) - 1)
                                    .add(rest >>> Integer.SIZE)
                                    .add((int) rest)
                                    .endRow());
            return count;
        }
    }

    /**
     * Makes a table of the stamps at {@code [from, to)} alone.
     *
     * @param numbers in the file; replaced by those in the result
     */
    static StampTable pick(IndexTable table, int[] numbers, int from, int to) {
        StampTable picked = new StampTable(to - from);
        for (int i = from; i < to; i++) {
            Stretch[] page = table.page(numbers[i] >>> Stretch.LENGTH_BITS).columns();
            int row = numbers[i] & Stretch.LENGTH - 1;
            numbers[i] =
                    picked.add(
                            page[MILLIS].get(row) << COUNTER_BITS | page[COUNTER].get(row),
                            page[NODE].get(row) << Integer.SIZE
                                    | page[INCARNATION].get(row) & 0xFFFFFFFFL);
        }
        return picked;
    }

    /** Takes them out of the cache. */
    void evict() {
        SectionCache.OF_PROCESS.remove(whole);
        SectionCache.OF_PROCESS.remove(packed);
        if (pages != null) {
            pages.evict();
        }
    }

    @Override
    public void close() {
        if (pages != null) {
            pages.close();
        }
    }
}
