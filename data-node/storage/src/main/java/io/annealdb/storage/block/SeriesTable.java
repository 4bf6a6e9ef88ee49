package io.annealdb.storage.block;

import com.google.common.base.Suppliers;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.RoaringBitmapWriter;

/**
 * Which blocks of a file each series has. Keys are not kept; the node's own number of a series
 * stands for it. It may be read from a {@link SeriesTableFile}.
 */
final class SeriesTable {
    private static final int ID = 0;
    private static final int FIRST_BLOCK = 1;
    private static final int PLACE = 1;
    private static final int COLUMNS = 2;

    /** Numbers of the series; not to be changed. */
    final RoaringBitmap numbers;

    /** In the order of keys: number and first block. One more row has the end of the blocks. */
    private final IndexTable byPlace;

    /** In the order of numbers: number and place in the order of keys. */
    private final IndexTable byId;

    private final int firstId;
    private final int lastId;

    private SeriesTable(RoaringBitmap numbers, IndexTable byPlace, IndexTable byId) {
        this.numbers = numbers;
        this.byPlace = byPlace;
        this.byId = byId;
        this.firstId = numbers.isEmpty() ? 0 : numbers.first();
        this.lastId = numbers.isEmpty() ? -1 : numbers.last();
    }

    /** In the heap. */
    static SeriesTable fromFooter(BlockFile file, int blockCount, SeriesNumbering numbering)
            throws IOException {
        Sections.Packed section = file.section(Sections.SERIES);
        SeriesCursor series = new SeriesCursor(section);
        int[] ids = numbering.of(series.left(), () -> new Keys(section));
        List<IndexPage> pages = new ArrayList<>();
        IndexPage.Builder rows = new IndexPage.Builder(ids.length + 1, COLUMNS, pages::add);
        int first = 0;
        for (int place = 0; series.next(); place++) {
            rows.add(ids[place]).add(first).endRow();
            first += series.blocks();
        }
        rows.add(0).add(first).endRow();
        if (first != blockCount) {
            throw new MalformedException("blocks of series do not add up");
        }
        return withSorted(ids, new IndexTable(pages));
    }

    private static SeriesTable withSorted(int[] ids, IndexTable byPlace) throws IOException {
        long[] sorted = new long[ids.length];
        for (int place = 0; place < ids.length; place++) {
            sorted[place] = (long) ids[place] << 32 | place;
        }
        Arrays.sort(sorted);
        RoaringBitmapWriter<RoaringBitmap> all = RoaringBitmapWriter.writer().get();
        List<IndexPage> pages = new ArrayList<>();
        IndexPage.Builder rows = new IndexPage.Builder(ids.length, COLUMNS, pages::add);
        for (long each : sorted) {
            rows.add(each >>> 32).add((int) each).endRow();
            all.add((int) (each >>> 32));
        }
        RoaringBitmap numbers = all.get();
        numbers.runOptimize();
        return new SeriesTable(numbers, byPlace, new IndexTable(pages));
    }

    /** The keys of a section, in their order. */
    private static final class Keys implements Iterator<SeriesKey> {
        private final SeriesCursor series;

        Keys(Sections.Packed section) {
            series = new SeriesCursor(section);
        }

        @Override
        public boolean hasNext() {
            return series.left() > 0;
        }

        @Override
        public SeriesKey next() {
            if (!series.next()) {
                throw new NoSuchElementException("no more series");
            }
            return series.key();
        }
    }

    /**
     * @param meaning what the numbers mean, as a {@link SeriesNumbering} says
     */
    void writeBeside(BlockFile file, PageFile.Kind kind, long meaning) throws IOException {
        ByteBuffer bitmap = ByteBuffer.allocate(numbers.serializedSizeInBytes());
        numbers.serialize(bitmap);
        PageFile.write(
                file,
                kind,
                (pages, head) -> {
                    byPlace.write(pages);
                    byId.write(pages);
                    head.writeLong(meaning);
                    head.writeBytes(bitmap.array(), 0, bitmap.capacity());
                });
    }

    /**
     * Over a side file that was just opened; empty if its numbers stand for other series meanwhile.
     */
    static Optional<SeriesTable> paged(BlockFile file, PageFile pages, SeriesNumbering numbering)
            throws IOException {
        ByteReader head = pages.takeHead();
        long meaning = head.readLong();
        RoaringBitmap numbers = new RoaringBitmap();
        numbers.deserialize(ByteBuffer.wrap(head.readBytes(head.remaining())));
        if (!numbering.holds(meaning, numbers)) {
            return Optional.empty();
        }
        int count = numbers.getCardinality();
        SeriesTable table =
                new SeriesTable(numbers, new IndexTable(count + 1), new IndexTable(count));
        table.moveTo(file, pages, numbering);
        return Optional.of(table);
    }

    /** Reads its rows from its side file from here on. */
    void moveTo(BlockFile file, PageFile pages, SeriesNumbering numbering) {
        Supplier<SeriesTable> rebuilt =
                Suppliers.memoize(
                        () -> file.whileOpen(() -> fromFooter(file, file.blockCount(), numbering)));
        byPlace.moveTo(pages, 0, () -> rebuilt.get().byPlace);
        byId.moveTo(pages, byPlace.pageCount(), () -> rebuilt.get().byId);
    }

    long heapBytes() {
        return numbers.getLongSizeInBytes() + byPlace.heapBytes() + byId.heapBytes();
    }

    int seriesCount() {
        return byId.rows();
    }

    /** Where a series stands in the order of keys, -1 if the file has nothing of it. */
    int place(int id) {
        int found = sorted(id, evenly(id));
        return found < 0 ? -1 : (int) byId.get(found, PLACE);
    }

    /** The number of the series that stands at a place in the order of keys. */
    int idAt(int place) {
        return (int) byPlace.get(place, ID);
    }

    /** Reads places that are near one another. For one thread. */
    final class Places {
        private final IndexTable.Cursor rows = byPlace.new Cursor();

        int idAt(int place) {
            return (int) rows.get(place, ID);
        }

        /** Of the series at a place; of the place after the last: the end of all blocks. */
        int firstBlockAt(int place) {
            return (int) rows.get(place, FIRST_BLOCK);
        }
    }

    /** The place in the order of keys of what stands at a place among sorted numbers. */
    int placeOfSorted(int sorted) {
        return (int) byId.get(sorted, PLACE);
    }

    int firstId() {
        return firstId;
    }

    /** Where a number would stand if all had the same distance. */
    int evenly(int id) {
        long span = Math.max(1, (long) lastId - firstId);
        return (int) (((long) id - firstId) * (byId.rows() - 1) / span);
    }

    /**
     * Where a number stands among those sorted; if it does not, the complement of where it would.
     *
     * @param near where it is looked for first, and from there in steps that grow
     */
    int sorted(int id, int near) {
        if (id < firstId || id > lastId) {
            return id < firstId ? ~0 : ~byId.rows();
        }
        int last = byId.rows() - 1;
        int guess = Math.max(0, Math.min(last, near));
        long there = byId.get(guess, ID);
        if (there == id) {
            return guess;
        }
        int low = guess;
        int high = guess;
        if (there < id) {
            for (int step = 1; high <= last && byId.get(high, ID) < id; step <<= 1) {
                low = high + 1;
                high += step;
            }
        } else {
            for (int step = 1; low >= 0 && byId.get(low, ID) > id; step <<= 1) {
                high = low - 1;
                low -= step;
            }
        }
        return sorted(id, Math.max(0, low), Math.min(last, high));
    }

    private int sorted(int id, int from, int to) {
        int low = from;
        int high = to;
        while (low <= high) {
            int middle = low + high >>> 1;
            long there = byId.get(middle, ID);
            if (there == id) {
                return middle;
            }
            if (there < id) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return ~low;
    }
}
