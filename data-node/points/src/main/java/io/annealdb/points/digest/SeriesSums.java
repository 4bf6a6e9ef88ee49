package io.annealdb.points.digest;

import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.ObjIntConsumer;

/**
 * What each series of a cell comes to. Keys are not kept, but their hashes: a cell of a very large
 * shard has a hundred thousand series, and a comparison names few of them. Immutable.
 */
public final class SeriesSums {
    private static final int SUM_LONGS = 4;

    /** Knows series by numbers. */
    @FunctionalInterface
    public interface Keys {
        /**
         * Gives the keys of some series, in any order.
         *
         * @param numbers ascending
         */
        void forEach(int[] numbers, ObjIntConsumer<SeriesKey> visitor);
    }

    private final Keys keys;
    private final int[] numbers;
    private final long[] names;
    private final long[] sums;

    private SeriesSums(Keys keys, int[] numbers, long[] names, long[] sums) {
        this.keys = keys;
        this.numbers = numbers;
        this.names = names;
        this.sums = sums;
    }

    public int size() {
        return numbers.length;
    }

    /** The lower half of the hash of a series' key. */
    public long name(int place) {
        return names[place];
    }

    public CellDigest sum(int place) {
        int at = SUM_LONGS * place;
        return new CellDigest(sums[at], sums[at + 1], sums[at + 2], sums[at + 3]);
    }

    /** Values of all series. */
    public long values() {
        long values = 0;
        for (int place = 0; place < size(); place++) {
            values += sums[SUM_LONGS * place + 3];
        }
        return values;
    }

    public CellDigest total() {
        CellDigest total = CellDigest.EMPTY;
        for (int place = 0; place < size(); place++) {
            total = total.plus(sum(place));
        }
        return total;
    }

    public SeriesKey key(int place) {
        SeriesKey[] found = new SeriesKey[1];
        keys.forEach(new int[] {numbers[place]}, (key, number) -> found[0] = key);
        return found[0];
    }

    /** Gives the keys at some places, in any order: all at once, since they may lie on disk. */
    public void forEachKey(BitSet places, ObjIntConsumer<SeriesKey> visitor) {
        if (!places.isEmpty()) {
            keys.forEach(
                    places.stream().map(place -> numbers[place]).toArray(),
                    (key, number) -> visitor.accept(key, Arrays.binarySearch(numbers, number)));
        }
    }

    /** Takes series in any order. */
    public static final class Builder {
        private int size;
        private long[] order = new long[16]; // number, then place
        private long[] names = new long[16];
        private long[] sums = new long[SUM_LONGS * 16];

        /**
         * @param name the lower half of the hash of its key
         */
        public void add(int number, long name, CellDigest sum) {
            if (size == names.length) {
                order = Arrays.copyOf(order, 2 * size);
                names = Arrays.copyOf(names, 2 * size);
                sums = Arrays.copyOf(sums, 2 * SUM_LONGS * size);
            }
            order[size] = (long) number << 32 | size;
            names[size] = name;
            int at = SUM_LONGS * size++;
            sums[at] = sum.low();
            sums[at + 1] = sum.high();
            sums[at + 2] = sum.version();
            sums[at + 3] = sum.values();
        }

        public SeriesSums build(Keys keys) {
            Arrays.sort(order, 0, size);
            int[] sortedNumbers = new int[size];
            long[] sortedNames = new long[size];
            long[] sortedSums = new long[SUM_LONGS * size];
            for (int place = 0; place < size; place++) {
                int from = (int) order[place];
                sortedNumbers[place] = (int) (order[place] >>> 32);
                sortedNames[place] = names[from];
                System.arraycopy(sums, SUM_LONGS * from, sortedSums, SUM_LONGS * place, SUM_LONGS);
            }
            return new SeriesSums(keys, sortedNumbers, sortedNames, sortedSums);
        }
    }
}
