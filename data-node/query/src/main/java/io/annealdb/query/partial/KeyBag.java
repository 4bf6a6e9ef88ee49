package io.annealdb.query.partial;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import io.annealdb.points.Each;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The values of a bucket without their times, as keys that sort as the values do. Measured values
 * repeat: so keys are listed as they come, and counted from when on that takes less room: in an
 * array if they are decimals of a narrow range, else in a hash table. Some may be on disk. For one
 * thread.
 */
final class KeyBag implements RankSearch.Source {
    /** A key in the table takes as much as so many in the list. */
    private static final int COUNTED_COST = 4;

    /** Counting is tried when so many are listed, then at four times as many, and so on. */
    private static final int FIRST_TRIAL = 128;

    /** Among fewer keys, looking for repeats costs more than a table saves. */
    private static final int TABLE_KEYS_MIN = 512;

    /** Keys that do not repeat among so many are not counted: the table would be slow. */
    private static final int LAST_TRIAL = 1 << 19;

    /** Longs that are read from disk at once; even, for pairs. */
    private static final int PIECE = 1 << 14;

    /** So few keys are selected from; among more, another pass is faster. */
    private static final int SELECTED_MAX = 1 << 13;

    /** For several places so many times that: they would take two more passes. */
    private static final int SELECTED_TOGETHER_FACTOR = 4;

    private static final long[] NONE = {};

    /**
     * Longs on disk.
     *
     * @param counted whether they are pairs of a key and its count
     * @param least of the keys, as the next
     */
    private record Segment(long at, int length, boolean counted, long least, long greatest) {}

    private final boolean floats;
    private KeyList listed = new KeyList();
    private int nextTrial = FIRST_TRIAL;
    private DecimalCounts decimals; // null until counting pays, as the next
    private KeyCounts counted;
    private List<Segment> segments = List.of();
    private Spill spill; // null without segments
    private long count;

    KeyBag(boolean floats) {
        this.floats = floats;
    }

    long count() {
        return count;
    }

    /**
     * @param place in the order of keys, from 0
     */
    long keyAt(long place) {
        return hasOnlyDecimals()
                ? decimals.keyAt(place)
                : new RankSearch(this, count, place, SELECTED_MAX).key();
    }

    /**
     * The same of several places.
     *
     * @param places ascending, no two the same
     */
    long[] keysAt(long[] places) {
        if (hasOnlyDecimals() || places.length == 0) {
            return atEach(places, this::keyAt);
        }
        boolean oneSearch = places[places.length - 1] - places[0] <= 1;
        if (count <= (oneSearch ? 1 : SELECTED_TOGETHER_FACTOR) * SELECTED_MAX) {
            long[] all =
                    count == listed.size() ? listed.toArray() : RankSearch.copy(this, (int) count);
            Selection.selectAll(all, 0, all.length, places);
            return atEach(places, place -> all[(int) place]);
        }
        if (oneSearch) {
            return places.length == 1 ? atEach(places, this::keyAt) : keysUpTo(places[1]);
        }
        return MultiRankSearch.keysAt(this, count, places, SELECTED_MAX);
    }

    private static long[] atEach(long[] places, LongUnaryOperator keyAt) {
        long[] keys = new long[places.length];
        for (int at = 0; at < keys.length; at++) {
            keys[at] = keyAt.applyAsLong(places[at]);
        }
        return keys;
    }

    /** As {@link DecimalCounts#fit}, of the keys that are listed in memory. */
    boolean hasDecimalsWithin(double places) {
        return DecimalCounts.fit(floats, listed, places);
    }

    private boolean hasOnlyDecimals() {
        return decimals != null && decimals.total() == count;
    }

    /** How many keys are less than one. */
    long countBelow(long key) {
        long[] below = {0};
        forEach(
                new RankSearch.Sink() {
                    @Override
                    public void listed(long[] keys, int length) {
                        for (int at = 0; at < length; at++) {
                            below[0] += keys[at] < key ? 1 : 0;
                        }
                    }

                    @Override
                    public void counted(long[] pairs, int length) {
                        for (int at = 0; at < length; at += 2) {
                            below[0] += pairs[at] < key ? pairs[at + 1] : 0;
                        }
                    }
                });
        return below[0];
    }

    /** The key before a place, and the one at it. */
    private long[] keysUpTo(long place) {
        RankSearch search = new RankSearch(this, count, place, SELECTED_MAX);
        return new long[] {search.keyBefore().orElseGet(() -> keyAt(place - 1)), search.key()};
    }

    /** Of what is in memory. */
    long heapBytes() {
        return listed.heapBytes()
                + (decimals == null ? 0 : decimals.heapBytes())
                + (counted == null ? 0 : counted.heapBytes());
    }

    /** Takes in the values of some rows, as a column has them. */
    void add(long[] bits, int from, int to) {
        int row = from;
        while (row < to && onlyLists()) {
            int end = row + Math.min(to - row, Math.max(1, nextTrial - listed.size()));
            listed.add(floats, bits, row, end);
            count += end - row;
            row = end;
            tryCountingIfDue();
        }
        while (row < to) {
            int next = decimals == null ? row : decimals.add(bits, row, to);
            count += next - row;
            if (next < to) {
                add(Values.ordered(floats, bits[next]));
            }
            row = next + 1;
        }
    }

    /** Lists some keys; counting is tried when more come. */
    void addKeys(long[] keys, int from, int to) {
        listed.add(false, keys, from, to);
        count += to - from;
    }

    /** Copies the keys that are listed in memory. */
    void copyListed(long[] into, int offset) {
        for (int index = 0; index < listed.size(); index++) {
            into[offset + index] = listed.get(index);
        }
    }

    /** Adds rows of one value. */
    void addEqual(long bits, int rows) {
        long key = Values.ordered(floats, bits);
        if (decimals != null && decimals.add(key, rows)
                || counted != null && counted.add(key, rows, countedMax())) {
            count += rows;
            return;
        }
        for (int row = 0; row < rows; row++) {
            add(key);
        }
    }

    /** Whether no keys are counted. */
    boolean onlyLists() {
        return decimals == null && counted == null;
    }

    private void add(long key) {
        count++;
        keep(key);
    }

    private void keep(long key) {
        if ((decimals == null || !decimals.add(key, 1))
                && (counted == null || !counted.add(key, 1, countedMax()))) {
            listed.add(key);
            tryCountingIfDue();
        }
    }

    private long countedMax() {
        return Math.min(count, LAST_TRIAL) / COUNTED_COST;
    }

    private void tryCountingIfDue() {
        if (listed.size() < nextTrial) {
            return;
        }
        if (countsAsDecimals() || countsInTable()) {
            listed = new KeyList();
        } else {
            nextTrial =
                    listed.size() < LAST_TRIAL ? COUNTED_COST * listed.size() : Integer.MAX_VALUE;
        }
    }

    private boolean countsAsDecimals() {
        if (decimals != null) {
            return false;
        }
        decimals = DecimalCounts.of(floats, listed).orElse(null);
        return decimals != null;
    }

    private boolean countsInTable() {
        if (listed.size() < TABLE_KEYS_MIN || !listed.mayRepeat()) {
            return false;
        }
        KeyCounts trial = new KeyCounts();
        int size = listed.size();
        for (int index = 0; index < size; index++) {
            if (!trial.add(listed.get(index), 1, Math.min(size, LAST_TRIAL) / COUNTED_COST)) {
                return false;
            }
        }
        if (counted == null) {
            counted = trial;
        } else {
            long[] pairs = trial.pairs();
            putInTable(pairs, pairs.length);
        }
        return true;
    }

    /** Leaves {@link #count} to the caller, and changes the array. */
    private void addCounted(long[] pairs) {
        int left = 0;
        long values = 0;
        for (int at = 0; at < pairs.length; at += 2) {
            if (decimals == null || !decimals.add(pairs[at], pairs[at + 1])) {
                values += pairs[at + 1];
                pairs[left++] = pairs[at];
                pairs[left++] = pairs[at + 1];
            }
        }
        if (values > (long) COUNTED_COST * (left / 2)) {
            putInTable(pairs, left);
        } else {
            listEach(pairs, left);
        }
    }

    private void putInTable(long[] pairs, int length) {
        counted = counted == null ? new KeyCounts() : counted;
        counted.reserve(length / 2);
        for (int at = 0; at < length; at += 2) {
            counted.add(pairs[at], pairs[at + 1], Long.MAX_VALUE);
        }
    }

    private void listEach(long[] pairs, int length) {
        for (int at = 0; at < length; at += 2) {
            for (long left = pairs[at + 1]; left > 0; left--) {
                keep(pairs[at]);
            }
        }
    }

    /** Each key that is counted in memory and after it its count; a key may stand twice. */
    private long[] pairs() {
        if (decimals == null) {
            return counted == null ? NONE : counted.pairs();
        }
        return counted == null ? decimals.pairs() : Longs.concat(decimals.pairs(), counted.pairs());
    }

    /** Takes in those of the same statement. */
    void addAll(KeyBag others) {
        count += others.count;
        addCounted(others.pairs());
        if (onlyLists()) {
            listed.addAll(others.listed);
            tryCountingIfDue();
        } else {
            for (int index = 0; index < others.listed.size(); index++) {
                keep(others.listed.get(index));
            }
        }
        others.segments.forEach(segment -> addSegment(segment, others.spill));
    }

    private void addSegment(Segment segment, Spill where) {
        segments = segments.isEmpty() ? new ArrayList<>() : segments;
        segments.add(segment);
        spill = where;
    }

    /** Has a long list written to disk chunk by chunk, also as it grows. */
    void streamTo(Spill where) {
        listed.overflowIfLong(keys -> spill(keys, keys.length, false, where));
    }

    /** Writes what is in memory to disk. */
    void spillTo(Spill where) {
        listed.forEachChunk((keys, length) -> spill(keys, length, false, where));
        long[] pairs = pairs();
        if (pairs.length > 0) {
            spill(pairs, pairs.length, true, where);
        }
        listed = new KeyList();
        decimals = null;
        counted = null;
    }

    /** Listed keys are written with a sample of them first. */
    private void spill(long[] longs, int length, boolean pairs, Spill where) {
        for (int index = 0; !pairs && index < length / Bracket.SAMPLE_STEP; index++) {
            long sampled = longs[index * Bracket.SAMPLE_STEP];
            longs[index * Bracket.SAMPLE_STEP] = longs[index];
            longs[index] = sampled;
        }
        long least = Long.MAX_VALUE;
        long greatest = Long.MIN_VALUE;
        for (int index = 0; index < length; index += pairs ? 2 : 1) {
            least = Math.min(least, longs[index]);
            greatest = Math.max(greatest, longs[index]);
        }
        addSegment(new Segment(where.append(longs, length), length, pairs, least, greatest), where);
    }

    private void forEachInMemory(RankSearch.Sink sink) {
        listed.forEachChunk(sink::listed);
        long[] pairs = pairs();
        sink.counted(pairs, pairs.length);
    }

    @Override
    public void forBounds(RankSearch.Sink sink) {
        forEachInMemory(sink);
        segments.forEach(segment -> sink.listed(new long[] {segment.least, segment.greatest}, 2));
    }

    /** None where keys are counted: these are few, or one of them stands for many. */
    @Override
    public long[] sample() {
        if (!onlyLists() || Iterables.any(segments, Segment::counted)) {
            return NONE;
        }
        long[] sample = new long[(int) (count / Bracket.SAMPLE_STEP)];
        int size = listed.size() / Bracket.SAMPLE_STEP;
        for (int index = 0; index < size; index++) {
            sample[index] = listed.get(index * Bracket.SAMPLE_STEP);
        }
        for (Segment segment : segments) {
            long[] first = new long[segment.length / Bracket.SAMPLE_STEP];
            spill.read(segment.at, first, first.length);
            System.arraycopy(first, 0, sample, size, first.length);
            size += first.length;
        }
        return Arrays.copyOf(sample, size);
    }

    @Override
    public void forEach(RankSearch.Sink sink) {
        forEachInMemory(sink);
        long[] piece = NONE;
        for (Segment segment : segments) {
            if (piece.length < Math.min(PIECE, segment.length)) {
                piece = new long[Math.min(PIECE, 2 * segment.length)];
            }
            for (int from = 0; from < segment.length; from += PIECE) {
                int length = Math.min(PIECE, segment.length - from);
                spill.read(segment.at + (long) from * Long.BYTES, piece, length);
                if (segment.counted) {
                    sink.counted(piece, length);
                } else {
                    sink.listed(piece, length);
                }
            }
        }
    }

    long bytesOnDisk() {
        return Long.BYTES * Each.sum(segments, Segment::length);
    }

    /** The same keys, of which none is on disk. */
    KeyBag inMemory() {
        if (segments.isEmpty()) {
            return this;
        }
        KeyBag all = new KeyBag(floats);
        all.count = count;
        forEach(
                new RankSearch.Sink() {
                    @Override
                    public void listed(long[] keys, int length) {
                        all.listed.add(false, keys, 0, length);
                    }

                    @Override
                    public void counted(long[] pairs, int length) {
                        all.addCounted(Arrays.copyOf(pairs, length));
                    }
                });
        return all;
    }

    /** Writes them for {@link #load}; those on disk stay where they are. */
    void save(ByteWriter out) {
        out.writeUnsigned(count);
        out.writeUnsigned(segments.size());
        for (Segment segment : segments) {
            out.writeUnsigned(segment.at);
            out.writeUnsigned(segment.length);
            out.writeByte(segment.counted ? 1 : 0);
            out.writeLong(segment.least);
            out.writeLong(segment.greatest);
        }
        out.writeUnsigned(listed.size());
        listed.forEachChunk(out::writeLongs);
        long[] pairs = pairs();
        out.writeUnsigned(pairs.length / 2);
        for (int at = 0; at < pairs.length; at += 2) {
            out.writeLong(pairs[at]);
            out.writeUnsigned(pairs[at + 1]);
        }
    }

    /**
     * @param count the first number that {@link #save} writes, read by the caller
     * @param from has those on disk; {@link Spill#NONE} for the bytes of another node
     * @throws MalformedException if the counts do not add up
     */
    static KeyBag load(boolean floats, long count, ByteReader in, Spill from) {
        KeyBag bag = new KeyBag(floats);
        bag.count = count;
        for (int left = in.readCount(from == Spill.NONE ? 0 : in.remaining(), "segments");
                left > 0;
                left--) {
            long at = in.readUnsigned();
            int length = in.readCount(Integer.MAX_VALUE, "values");
            boolean counted = in.readByte() == 1;
            bag.addSegment(new Segment(at, length, counted, in.readLong(), in.readLong()), from);
        }
        long inMemory = in.readCount(in.remaining() / Long.BYTES, "values");
        bag.listed.read(in, (int) inMemory);
        int different = in.readCount(in.remaining() / Long.BYTES, "counted values");
        long[] pairs = new long[2 * different];
        for (int at = 0; at < pairs.length; at += 2) {
            pairs[at] = in.readLong();
            pairs[at + 1] = in.readUnsigned();
            if (pairs[at + 1] <= 0 || pairs[at + 1] > bag.count - inMemory) {
                throw new MalformedException("a value that has come " + pairs[at + 1] + " times");
            }
            inMemory += pairs[at + 1];
        }
        bag.addCounted(pairs);
        if (bag.segments.isEmpty() && inMemory != bag.count) {
            throw new MalformedException(inMemory + " values where " + bag.count + " are counted");
        }
        return bag;
    }
}
