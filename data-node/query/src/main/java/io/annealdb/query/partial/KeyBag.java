package io.annealdb.query.partial;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/**
 * The values of a bucket without their times, as keys that sort as the values do. Measured values
 * repeat: so keys are listed as they come, and counted from when on that takes less room: in an
 * array if they are decimals of a narrow range, else in a hash table. Some may be on disk. For one
 * thread.
 */
final class KeyBag implements RankSearch.Source {
    /** Stands before a saved bag's count if counters come first; no mark of {@link BucketKeys}. */
    private static final long COUNTERS_MARK = -4;

    /** A key in the table takes as much as so many in the list. */
    private static final int COUNTED_COST = 4;

    /** Counting is tried when so many are listed, then at twice as many, and so on. */
    private static final int FIRST_TRIAL = 128;

    /** Shorter lists that were merged stay lists: selecting from them once costs less. */
    private static final int MERGED_TRIAL = 4_096;

    /** Among fewer keys, looking for repeats costs more than a table saves. */
    private static final int TABLE_KEYS_MIN = 512;

    /** Keys that do not repeat among so many are not counted: the table would be slow. */
    private static final int LAST_TRIAL = 1 << 19;

    /** So few keys are selected from; among more, another pass is faster. */
    private static final int SELECTED_MAX = 1 << 13;

    /** For several places so many times that: they would take two more passes. */
    private static final int SELECTED_TOGETHER_FACTOR = 4;

    private static final long[] NONE = {};

    private final boolean floats;
    private KeyList listed = new KeyList();
    private int nextTrial = FIRST_TRIAL;
    private DecimalCounts decimals; // null until counting pays, as the next
    private KeyCounts counted;
    private KeySegments onDisk; // null without any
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
        return hasMostlyDecimals(1)
                ? decimals.keyAt(place, listed)
                : new RankSearch(this, count, place, SELECTED_MAX).key();
    }

    /**
     * The same of several places.
     *
     * @param places ascending, no two the same
     */
    long[] keysAt(long[] places) {
        if (places.length == 0 || hasMostlyDecimals(places.length)) {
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

    /** Whether the other keys are listed, and few enough to be selected from for each place. */
    private boolean hasMostlyDecimals(int places) {
        return decimals != null
                && decimals.total() + listed.size() == count
                && listed.size() <= SELECTED_MAX / places;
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
        if (countsAsDecimals()) {
            return;
        }
        if (countsInTable()) {
            listed = new KeyList();
        } else {
            nextTrial = listed.size() < LAST_TRIAL ? 2 * listed.size() : Integer.MAX_VALUE;
        }
    }

    /** If so, only outliers stay in the list. */
    private boolean countsAsDecimals() {
        DecimalCounts.Counted trial = DecimalCounts.of(floats, listed).orElse(null);
        if (trial == null || decimals != null && !decimals.addAll(trial.counts())) {
            return false;
        }
        decimals = decimals == null ? trial.counts() : decimals;
        listed = trial.outliers();
        return true;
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
            return pairsOfTable();
        }
        return counted == null ? decimals.pairs() : Longs.concat(decimals.pairs(), counted.pairs());
    }

    private long[] pairsOfTable() {
        return counted == null ? NONE : counted.pairs();
    }

    /** Takes in those of the same statement. */
    void addAll(KeyBag others) {
        count += others.count;
        if (others.decimals != null) {
            addDecimals(others.decimals);
        }
        addCounted(others.pairsOfTable());
        if (onlyLists()) {
            listed.addAll(others.listed);
            if (listed.size() >= MERGED_TRIAL) {
                tryCountingIfDue();
            }
        } else {
            keepEach(others.listed);
        }
        if (others.onDisk != null) {
            onDisk(others.onDisk.spill()).addAll(others.onDisk);
        }
    }

    private void addDecimals(DecimalCounts others) {
        if (decimals == null) {
            decimals = others.copy();
            KeyList before = listed;
            listed = new KeyList();
            keepEach(before);
        } else if (!decimals.addAll(others)) {
            addCounted(others.pairs());
        }
    }

    private void keepEach(KeyList keys) {
        for (int index = 0; index < keys.size(); index++) {
            keep(keys.get(index));
        }
    }

    private KeySegments onDisk(Spill where) {
        onDisk = onDisk == null ? new KeySegments(where) : onDisk;
        return onDisk;
    }

    /** Has a long list written to disk chunk by chunk, also as it grows. */
    void streamTo(Spill where) {
        listed.overflowIfLong(keys -> onDisk(where).addListed(keys, keys.length));
    }

    /** Writes what is in memory to disk. */
    void spillTo(Spill where) {
        listed.forEachChunk((keys, length) -> onDisk(where).addListed(keys, length));
        long[] pairs = pairs();
        if (pairs.length > 0) {
            onDisk(where).addCounted(pairs);
        }
        listed = new KeyList();
        decimals = null;
        counted = null;
    }

    private void forEachInMemory(RankSearch.Sink sink) {
        listed.forEachChunk(sink::listed);
        long[] pairs = pairs();
        sink.counted(pairs, pairs.length);
    }

    @Override
    public void forBounds(RankSearch.Sink sink) {
        forEachInMemory(sink);
        if (onDisk != null) {
            onDisk.forBounds(sink);
        }
    }

    /** None where keys are counted: these are few, or one of them stands for many. */
    @Override
    public long[] sample() {
        if (!onlyLists() || onDisk != null && onDisk.hasCounted()) {
            return NONE;
        }
        long[] sample = new long[(int) (count / Bracket.SAMPLE_STEP)];
        int size = listed.size() / Bracket.SAMPLE_STEP;
        for (int index = 0; index < size; index++) {
            sample[index] = listed.get(index * Bracket.SAMPLE_STEP);
        }
        return Arrays.copyOf(sample, onDisk == null ? size : onDisk.sample(sample, size));
    }

    @Override
    public void forEach(RankSearch.Sink sink) {
        forEachInMemory(sink);
        if (onDisk != null) {
            onDisk.forEach(sink);
        }
    }

    long bytesOnDisk() {
        return onDisk == null ? 0 : onDisk.bytes();
    }

    /** The same keys, of which none is on disk. */
    KeyBag inMemory() {
        if (onDisk == null) {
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

    /**
     * Writes them for {@link #load}; those on disk stay where they are.
     *
     * @param counters whether the reader knows the form of {@link DecimalCounts}
     */
    void save(ByteWriter out, boolean counters) {
        boolean dense = counters && decimals != null && decimals.isDense();
        if (dense) {
            out.writeUnsigned(COUNTERS_MARK);
            decimals.save(out);
        }
        out.writeUnsigned(count);
        if (onDisk == null) {
            out.writeUnsigned(0);
        } else {
            onDisk.save(out);
        }
        out.writeUnsigned(listed.size());
        listed.forEachChunk(out::writeLongs);
        long[] pairs = dense ? pairsOfTable() : pairs();
        out.writeUnsigned(pairs.length / 2);
        for (int at = 0; at < pairs.length; at += 2) {
            out.writeLong(pairs[at]);
            out.writeUnsigned(pairs[at + 1]);
        }
    }

    /**
     * @param first the first number that {@link #save} writes, read by the caller
     * @param from has those on disk; {@link Spill#NONE} for the bytes of another node
     * @throws MalformedException if the counts do not add up
     */
    static KeyBag load(boolean floats, long first, ByteReader in, Spill from) {
        KeyBag bag = new KeyBag(floats);
        bag.decimals = first == COUNTERS_MARK ? DecimalCounts.load(floats, in) : null;
        bag.count = first == COUNTERS_MARK ? in.readUnsigned() : first;
        int segments = in.readCount(from == Spill.NONE ? 0 : in.remaining(), "segments");
        bag.onDisk = segments == 0 ? null : KeySegments.load(segments, in, from);
        bag.listed.read(in, in.readCount(in.remaining() / Long.BYTES, "values"));
        long inMemory = bag.listed.size() + (bag.decimals == null ? 0 : bag.decimals.total());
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
        if (bag.onDisk == null && inMemory != bag.count) {
            throw new MalformedException(inMemory + " values where " + bag.count + " are counted");
        }
        return bag;
    }
}
