package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyWalk;
import io.annealdb.storage.series.MergedWalk;
import io.annealdb.storage.series.SortedSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Some series of a {@link SeriesListing} in the order of their keys. It holds no key: a statement
 * keeps one for each of its shards. For any thread.
 */
public final class OrderedSeries {
    /** Places where the series may be cut, for each part. */
    private static final int CUTS_A_PART = 8;

    private final List<SortedSeries> stored;
    private final int[] inMemory;
    private final IntFunction<SeriesKey> keys;
    private final int count;

    /**
     * @param inMemory the numbers of those that are in no file, in order
     * @param keys of these
     */
    OrderedSeries(List<SortedSeries> stored, int[] inMemory, IntFunction<SeriesKey> keys) {
        this.stored = stored;
        this.inMemory = inMemory;
        this.keys = keys;
        int all = inMemory.length;
        for (SortedSeries subset : stored) {
            all += subset.size();
        }
        this.count = all;
    }

    public KeyWalk walk(KeyRange range) {
        List<KeyWalk> walks = new ArrayList<>();
        stored.forEach(subset -> walks.add(subset.walk(range)));
        if (inMemory.length > 0) {
            walks.add(
                    new MemoryWalk(
                            range.from() == null ? 0 : placeOf(range.from()),
                            range.to() == null ? inMemory.length : placeOf(range.to())));
        }
        return walks.size() == 1 ? walks.get(0) : new MergedWalk(walks);
    }

    /** How many of those in memory are before a key. */
    private int placeOf(byte[] key) {
        int low = 0;
        int high = inMemory.length;
        while (low < high) {
            int middle = low + high >>> 1;
            if (Arrays.compareUnsigned(keys.apply(inMemory[middle]).bytes(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Their numbers. */
    public int[] numbers() {
        if (stored.isEmpty()) {
            return inMemory.clone();
        }
        int[] numbers = new int[count];
        KeyWalk walk = walk(KeyRange.ALL);
        for (int found = 0; walk.next(); found++) {
            numbers[found] = walk.number();
        }
        return numbers;
    }

    /**
     * Ranges that follow one another, with about as many series in each; fewer if these are few.
     */
    public List<KeyRange> parts(int partsMax) {
        List<byte[]> cuts = partsMax == 1 ? List.of() : cuts(CUTS_A_PART * partsMax);
        int parts = Math.min(partsMax, cuts.size() + 1);
        List<KeyRange> ranges = new ArrayList<>();
        byte[] from = null;
        for (int part = 1; part <= parts; part++) {
            byte[] to = part == parts ? null : cuts.get((int) ((long) cuts.size() * part / parts));
            ranges.add(new KeyRange(from, to));
            from = to;
        }
        return ranges;
    }

    /** Sorted; each source gives its share of them. */
    private List<byte[]> cuts(long countMax) {
        List<byte[]> cuts = new ArrayList<>();
        stored.forEach(
                subset -> cuts.addAll(subset.cuts((int) (countMax * subset.size() / count))));
        long ofMemory = countMax * inMemory.length / Math.max(1, count);
        for (int cut = 1; cut <= ofMemory; cut++) {
            cuts.add(
                    keys.apply(inMemory[(int) ((long) inMemory.length * cut / (ofMemory + 1))])
                            .bytes());
        }
        cuts.sort(Arrays::compareUnsigned);
        return cuts;
    }

    /** Over some of the series whose keys are in memory. */
    private final class MemoryWalk implements KeyWalk {
        private final int end;
        private int next;
        private SeriesKey series;

        MemoryWalk(int from, int end) {
            this.next = from;
            this.end = end;
        }

        @Override
        public boolean next() {
            if (next >= end) {
                return false;
            }
            series = keys.apply(inMemory[next++]);
            return true;
        }

        @Override
        public byte[] key() {
            return series.bytes();
        }

        @Override
        public int length() {
            return key().length;
        }

        @Override
        public int number() {
            return inMemory[next - 1];
        }

        @Override
        public SeriesKey series() {
            return series;
        }
    }
}
