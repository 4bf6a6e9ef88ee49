package io.annealdb.storage.index;

import com.google.common.collect.Iterables;
import io.annealdb.points.ByteHash;
import io.annealdb.points.Each;
import io.annealdb.points.KeySort;
import io.annealdb.points.regex.Prefix;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesUnion;
import io.annealdb.storage.series.WantedNumbers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Which series have each of some names: the values of a tag, or the measurements. Names of one
 * series alone, as identifiers are, may be very many: such a one takes its text and some 20 bytes
 * in arrays that all share. For one thread at a time.
 */
final class NamePostings implements Names {
    /** Of a bitmap with its first series, and of each further one in it. */
    static final int BITMAP_BYTES = 160;

    static final int MEMBER_BYTES = 2;

    private static final int EMPTY_BYTES = 240 + BITMAP_BYTES;
    private static final int FIRST_NAMES = 4;

    private byte[] text = new byte[32];

    /** After the text of each name. */
    private int[] end = new int[FIRST_NAMES];

    /** Its only series; or, as a complement, its place among {@link #shared}. */
    private int[] series = new int[FIRST_NAMES];

    private int[] slots = new int[2 * FIRST_NAMES]; // name + 1; 0 is free
    private int count;

    private RoaringBitmap[] shared = new RoaringBitmap[1];
    private int sharedCount;

    /** The series of all names: each {@code SELECT *} asks which tags there are. */
    private final RunBitmap all = new RunBitmap();

    @Override
    public int size() {
        return count;
    }

    /** Heap taken, but for series that were added to a bitmap after its first two. */
    long bytes() {
        return EMPTY_BYTES
                + text.length
                + (long) Integer.BYTES * (end.length + series.length + slots.length + shared.length)
                + (long) BITMAP_BYTES * sharedCount;
    }

    /** Of all names together. */
    int textBytes() {
        return start(count);
    }

    /**
     * Adds a series to those of a name, given in UTF-8.
     *
     * @return the series of the name if there are several by now; else null
     */
    RoaringBitmap add(byte[] name, int from, int to, int id) {
        all.add(id);
        int slot = slot(name, from, to);
        if (slots[slot] == 0) {
            append(name, from, to, id, slot);
            return null;
        }
        int at = slots[slot] - 1;
        if (series[at] == id) {
            return null; // a tag that was given twice
        }
        if (series[at] >= 0) {
            share(at, RoaringBitmap.bitmapOf(series[at]));
        }
        RoaringBitmap with = shared[~series[at]];
        with.add(id);
        return with;
    }

    /**
     * Adds a series to those of a name, without a search for the name.
     *
     * @param ofName as {@link #add(byte[], int, int, int)} has given them
     */
    void add(RoaringBitmap ofName, int id) {
        all.add(id);
        ofName.add(id);
    }

    private void append(byte[] name, int from, int to, int id, int slot) {
        int start = start(count);
        int length = to - from;
        if (start + length > text.length) {
            text = Arrays.copyOf(text, larger(start + length));
        }
        if (count == end.length) {
            end = Arrays.copyOf(end, larger(count));
            series = Arrays.copyOf(series, end.length);
        }
        System.arraycopy(name, from, text, start, length);
        end[count] = start + length;
        series[count] = id;
        slots[slot] = ++count;
        if (3L * count > 2L * slots.length) {
            growSlots();
        }
    }

    private static int larger(int size) {
        return size + size / 2 + 8;
    }

    private void share(int at, RoaringBitmap with) {
        if (sharedCount == shared.length) {
            shared = Arrays.copyOf(shared, larger(sharedCount));
        }
        shared[sharedCount] = with;
        series[at] = ~sharedCount++;
    }

    private void growSlots() {
        slots = new int[2 * slots.length];
        for (int at = 0; at < count; at++) {
            int slot = ByteHash.of(text, start(at), end[at]) & slots.length - 1;
            while (slots[slot] != 0) {
                slot = slot + 1 & slots.length - 1;
            }
            slots[slot] = at + 1;
        }
    }

    private int start(int at) {
        return start(end, at);
    }

    private static int start(int[] ends, int at) {
        return at == 0 ? 0 : ends[at - 1];
    }

    private int slot(byte[] name, int from, int to) {
        int slot = ByteHash.of(name, from, to) & slots.length - 1;
        while (slots[slot] != 0 && !is(slots[slot] - 1, name, from, to)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private boolean is(int at, byte[] name, int from, int to) {
        return Arrays.equals(text, start(at), end[at], name, from, to);
    }

    private int find(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return slots[slot(bytes, 0, bytes.length)] - 1;
    }

    @Override
    public RoaringBitmap of(String name) {
        int at = find(name);
        return at < 0 ? new RoaringBitmap() : series(at);
    }

    @Override
    public RoaringBitmap of(String name, RoaringBitmap among) {
        int at = find(name);
        return at < 0 ? new RoaringBitmap() : seriesAt(at, among);
    }

    /** Those of some series that have the name of a number. */
    RoaringBitmap seriesAt(int at, RoaringBitmap among) {
        return RoaringBitmap.and(series[at] >= 0 ? series(at) : shared[~series[at]], among);
    }

    String nameAt(int at) {
        return name(text, end, at);
    }

    private static String name(byte[] texts, int[] ends, int at) {
        return new String(
                texts, start(ends, at), ends[at] - start(ends, at), StandardCharsets.UTF_8);
    }

    @Override
    public boolean forEachWithSeries(
            RoaringBitmap among, BiPredicate<String, RoaringBitmap> visitor) {
        return IntStream.range(0, count)
                .allMatch(at -> visitor.test(nameAt(at), seriesAt(at, among)));
    }

    @Override
    public void forEachPostings(RoaringBitmap among, BiPredicate<String, Postings> visitor) {
        IntStream.range(0, count)
                .allMatch(at -> visitor.test(nameAt(at), each -> forEachSeries(at, each)));
    }

    /** Visits the series of the name of a number. */
    void forEachSeries(int at, IntConsumer each) {
        if (series[at] >= 0) {
            each.accept(series[at]);
        } else {
            shared[~series[at]].forEach(each);
        }
    }

    /** Grows with each series after the first. */
    @Override
    public long postingsBytes(String name) {
        int at = find(name);
        return at < 0 || series[at] >= 0
                ? 0
                : MEMBER_BYTES * shared[~series[at]].getLongCardinality();
    }

    private RoaringBitmap series(int at) {
        return series[at] >= 0 ? RoaringBitmap.bitmapOf(series[at]) : shared[~series[at]].clone();
    }

    @Override
    public RoaringBitmap matching(TextPattern pattern, RoaringBitmap among, Runnable step) {
        return seriesOf(search(pattern, step).toArray(), among);
    }

    /**
     * The numbers of the names that match. They are tried as the stream is read, which may be while
     * others are added.
     */
    IntStream search(TextPattern pattern, Runnable step) {
        IntStream candidates =
                triedBy(pattern) < count
                        ? IntStream.of(
                                Each.toInts(pattern.prefixes(), prefix -> find(prefix.text())))
                        : IntStream.range(0, count);
        byte[] texts = text;
        int[] ends = end;
        return candidates.filter(at -> {
            step.run();
            return at >= 0 && pattern.find(texts, start(ends, at), ends[at]);
        });
    }

    RoaringBitmap seriesOf(int[] names, RoaringBitmap among) {
        if (names.length == count) {
            return RoaringBitmap.and(ofAll(), among);
        }
        SeriesUnion found = new SeriesUnion();
        for (int at : names) {
            addSeries(at, among, found);
        }
        return found.finish(among);
    }

    /** Adds those of some series that have a name, and perhaps others. */
    void addSeries(String name, RoaringBitmap among, SeriesUnion found) {
        int at = find(name);
        if (at >= 0) {
            addSeries(at, among, found);
        }
    }

    private void addSeries(int at, RoaringBitmap among, SeriesUnion found) {
        if (series[at] >= 0) {
            found.accept(series[at]);
        } else {
            found.add(shared[~series[at]], among);
        }
    }

    @Override
    public int triedBy(TextPattern pattern) {
        List<Prefix> prefixes = pattern.prefixes();
        return Iterables.all(prefixes, Prefix::whole) ? Math.min(count, prefixes.size()) : count;
    }

    @Override
    public RoaringBitmap ofAll() {
        return all.get();
    }

    /** In the order in which they came. */
    @Override
    public void forEach(RoaringBitmap some, String after, Visitor visitor) {
        namesOf(some).forEach(visitor);
    }

    Found namesOf(RoaringBitmap some) {
        BitSet found = new BitSet(count);
        if (RoaringBitmap.andNotCardinality(ofAll(), some) == 0) {
            found.set(0, count);
            return new Found(text, end, found);
        }
        WantedNumbers wanted = new WantedNumbers(some);
        for (int at = 0; at < count; at++) {
            if (series[at] >= 0 ? wanted.has(series[at]) : wanted.hasAny(shared[~series[at]])) {
                found.set(at);
            }
        }
        return new Found(text, end, found);
    }

    /** Some names, which may be visited while others are added. */
    record Found(byte[] texts, int[] ends, BitSet numbers) {
        /** Those that are not wanted are not decoded. */
        void forEach(Visitor visitor) {
            int last = -1;
            for (int at = numbers.nextSetBit(0); at >= 0; at = numbers.nextSetBit(at + 1)) {
                if (last < 0 || !isAbove(at, last)) {
                    String name = name(texts, ends, at);
                    last = !visitor.name(name) && Names.ordersAsBytes(name) ? at : last;
                }
            }
        }

        private boolean isAbove(int at, int other) {
            return Arrays.compareUnsigned(
                            texts,
                            start(ends, at),
                            ends[at],
                            texts,
                            start(ends, other),
                            ends[other])
                    > 0;
        }
    }

    /** Where names are written, in the order of their bytes. */
    interface Sink {
        void name(byte[] text, RoaringBitmap series) throws IOException;
    }

    void writeTo(Sink sink) throws IOException {
        Text[] sorted = new Text[count];
        for (int at = 0; at < count; at++) {
            sorted[at] = new Text(Arrays.copyOfRange(text, start(at), end[at]), at);
        }
        KeySort.sort(sorted, Text::bytes);
        for (Text each : sorted) {
            sink.name(each.bytes, series(each.at));
        }
    }

    private record Text(byte[] bytes, int at) {}
}
