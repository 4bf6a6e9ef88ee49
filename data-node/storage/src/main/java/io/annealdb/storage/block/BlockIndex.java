package io.annealdb.storage.block;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.BiConsumer;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.RoaringBitmapWriter;

/**
 * What of a footer is kept in memory: where the blocks of each series lie, in a few bytes a block.
 * Keys are not kept; the node's own number of a series stands for it.
 */
final class BlockIndex {
    private static final int NUMBERS_OF_BLOCK = 5;

    final Shape[] shapes;

    /** Numbers of the series; not to be changed. */
    final RoaringBitmap numbers;

    /** Numbers of the series, ascending, and for each its place in the order of keys. */
    private final PackedList sortedIds;

    private final PackedList placeOfSorted;

    /** The other way round: for each place in the order of keys the number of its series. */
    private final PackedList idOfPlace;

    private final int firstId;
    private final int lastId;

    /** First block of each series in the order of keys; one more for the end. */
    private final PackedList firstBlock;

    private final PackedList shapeOf;
    private final PackedList offset;
    private final PackedList length;
    private final PackedList rows;
    private final PackedList minTime;
    private final PackedList span;

    /** Where the statistics of each block begin in their section; null if nobody has looked. */
    final PackedList statisticsAt;

    BlockIndex(
            Sections.Packed seriesSection,
            Sections.Packed indexSection,
            long dataEnd,
            SeriesNumbering numbering) {
        SectionReader in = new SectionReader(indexSection);
        shapes = readShapes(in);
        int blocks = in.readCount("blocks");
        shapeOf = new PackedList(blocks);
        offset = new PackedList(blocks);
        length = new PackedList(blocks);
        rows = new PackedList(blocks);
        minTime = new PackedList(blocks);
        span = new PackedList(blocks);

        statisticsAt = null;
        readBlocks(in, blocks, dataEnd);
        SeriesCursor series = new SeriesCursor(seriesSection);
        int count = series.left();
        firstBlock = new PackedList(count + 1);
        int first = 0;
        for (firstBlock.add(0); series.next(); firstBlock.add(first)) {
            first += series.blocks();
        }
        firstBlock.end();
        if (first != blocks) {
            throw new MalformedException("blocks of series do not add up");
        }
        int[] ids = numbering.of(count, () -> new Keys(seriesSection));
        idOfPlace = new PackedList(count);
        long[] sorted = new long[count];
        for (int place = 0; place < count; place++) {
            sorted[place] = (long) ids[place] << 32 | place;
            idOfPlace.add(ids[place]);
        }
        idOfPlace.end();
        Arrays.sort(sorted);
        RoaringBitmapWriter<RoaringBitmap> all = RoaringBitmapWriter.writer().get();
        sortedIds = new PackedList(count);
        placeOfSorted = new PackedList(count);
        for (long each : sorted) {
            sortedIds.add(each >>> 32);
            placeOfSorted.add((int) each);
            all.add((int) (each >>> 32));
        }
        numbers = all.get();
        sortedIds.end();
        placeOfSorted.end();
        numbers.runOptimize();
        firstId = count == 0 ? 0 : numbers.first();
        lastId = count == 0 ? -1 : numbers.last();
    }

    /**
     * @param lists as {@link #lists} has them
     */
    BlockIndex(Shape[] shapes, RoaringBitmap numbers, List<PackedList> lists) {
        this.shapes = shapes;
        this.numbers = numbers;
        Iterator<PackedList> next = lists.iterator();
        this.firstBlock = next.next();
        this.shapeOf = next.next();
        this.offset = next.next();
        this.length = next.next();
        this.rows = next.next();
        this.minTime = next.next();
        this.span = next.next();
        this.statisticsAt = next.next();
        this.sortedIds = next.next();
        this.placeOfSorted = next.next();
        this.idOfPlace = next.next();
        this.firstId = numbers.isEmpty() ? 0 : numbers.first();
        this.lastId = numbers.isEmpty() ? -1 : numbers.last();
    }

    /**
     * All that it knows beside shapes and numbers; the order is that of {@link IndexFile}.
     *
     * @param statistics as {@link #statisticsAt}, by one who has looked
     */
    List<PackedList> lists(PackedList statistics) {
        return List.of(
                firstBlock,
                shapeOf,
                offset,
                length,
                rows,
                minTime,
                span,
                statistics,
                sortedIds,
                placeOfSorted,
                idOfPlace);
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

    private static Shape[] readShapes(SectionReader in) {
        Shape[] shapes = new Shape[in.readCount("shapes")];
        Map<Shape.Column, Shape.Column> known = new HashMap<>();
        for (int number = 0; number < shapes.length; number++) {
            int columns = in.readCount("fields of a shape");
            List<Shape.Column> list = new ArrayList<>();
            for (int column = 0; column < columns; column++) {
                list.add(new Shape.Column(in.readText(), FieldType.ofCode(in.next(1).readByte())));
            }
            shapes[number] = list.isEmpty() ? null : new Shape(list).sharing(known);
        }
        return shapes;
    }

    private void readBlocks(SectionReader section, int blocks, long dataEnd) {
        long at = BlockFileWriter.HEADER_BYTES;
        long lastMinTime = 0;
        for (int block = 0; block < blocks; block++) {
            ByteReader in = section.next(NUMBERS_OF_BLOCK * SectionReader.NUMBER_BYTES);
            int shape = in.readCount(shapes.length - 1L, "shapes");
            if (shapes[shape] == null) {
                throw new MalformedException("a block of no shape");
            }
            shapeOf.add(shape);
            offset.add(at);
            int bytes = in.readCount(Integer.MAX_VALUE - 64, "bytes of a block");
            length.add(bytes);
            at += bytes;
            rows.add(in.readCount(1 << 24, "rows of a block"));
            lastMinTime += in.readZigzag();
            minTime.add(lastMinTime);
            span.add(in.readUnsigned());
        }
        section.end();
        List.of(shapeOf, offset, length, rows, minTime, span).forEach(PackedList::end);
        if (at != dataEnd) {
            throw new MalformedException("blocks end at " + at + ", footer begins at " + dataEnd);
        }
    }

    /** The shapes alone of what {@link Sections#INDEX} holds. */
    static Shape[] shapes(Sections.Packed indexSection) {
        try (SectionReader in = new SectionReader(indexSection)) {
            return readShapes(in);
        }
    }

    /** Gives each measurement with each of its shapes. */
    static void forEachShape(
            Sections.Packed measurements, Shape[] shapes, BiConsumer<String, Shape> visitor) {
        try (SectionReader in = new SectionReader(measurements)) {
            for (int left = in.readCount("measurements"); left > 0; left--) {
                String name = in.readText();
                for (int more = in.readCount("shapes"); more > 0; more--) {
                    ByteReader number = in.next(SectionReader.NUMBER_BYTES);
                    Shape shape = shapes[number.readCount(shapes.length - 1L, "shapes")];
                    if (shape != null) {
                        visitor.accept(name, shape);
                    }
                }
            }
        }
    }

    int seriesCount() {
        return sortedIds.size();
    }

    int blockCount() {
        return shapeOf.size();
    }

    Shape shape(int block) {
        return shapes[(int) shapeOf.get(block)];
    }

    long offset(int block) {
        return offset.get(block);
    }

    int length(int block) {
        return (int) length.get(block);
    }

    int rows(int block) {
        return (int) rows.get(block);
    }

    long minTime(int block) {
        return minTime.get(block);
    }

    long maxTime(int block) {
        return minTime.get(block) + span.get(block);
    }

    /** Where a series stands in the order of keys, -1 if the file has nothing of it. */
    int place(int id) {
        int found = sorted(id, evenly(id));
        return found < 0 ? -1 : (int) placeOfSorted.get(found);
    }

    /** The number of the series that stands at a place in the order of keys. */
    int idAt(int place) {
        return (int) idOfPlace.get(place);
    }

    /** The place in the order of keys of what stands at a place among sorted numbers. */
    int placeOfSorted(int sorted) {
        return (int) placeOfSorted.get(sorted);
    }

    int firstId() {
        return firstId;
    }

    /** First block of the series that stands at a place; of the place after the last: the end. */
    int firstBlockAt(int place) {
        return (int) firstBlock.get(place);
    }

    /** Where a number would stand if all had the same distance. */
    int evenly(int id) {
        long span = Math.max(1, (long) lastId - firstId);
        return (int) (((long) id - firstId) * (sortedIds.size() - 1) / span);
    }

    /**
     * Where a number stands among those sorted; if it does not, the complement of where it would.
     *
     * @param near where it is looked for first, and from there in steps that grow
     */
    int sorted(int id, int near) {
        if (id < firstId || id > lastId) {
            return id < firstId ? ~0 : ~sortedIds.size();
        }
        int last = sortedIds.size() - 1;
        int guess = Math.max(0, Math.min(last, near));
        long there = sortedIds.get(guess);
        if (there == id) {
            return guess;
        }
        int low = guess;
        int high = guess;
        if (there < id) {
            for (int step = 1; high <= last && sortedIds.get(high) < id; step <<= 1) {
                low = high + 1;
                high += step;
            }
        } else {
            for (int step = 1; low >= 0 && sortedIds.get(low) > id; step <<= 1) {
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
            long there = sortedIds.get(middle);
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
