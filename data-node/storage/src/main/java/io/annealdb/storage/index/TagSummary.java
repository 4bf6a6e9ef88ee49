package io.annealdb.storage.index;

import io.annealdb.points.TagValue;
import io.annealdb.storage.series.Names;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Which measurements of a series file have which tags or values. Each such pair has a witness: its
 * newest series, which is the last to expire. Series that include the witness have the pair; of
 * others the summary says nothing. Immutable.
 */
final class TagSummary {
    /** A pair is the ordinal of its measurement, that of its name, and its witness, in one long. */
    private static final int WITNESS_BITS = 31;

    private static final int NAME_BITS = 17;
    private static final int NAMES_MAX = 1 << NAME_BITS;

    /** Sorted, and without a measurement. */
    private final List<TagValue> names;

    /** Sorted. */
    private final long[] pairs;

    private final long heapBytes;

    private TagSummary(List<TagValue> names, long[] pairs, long heapBytes) {
        this.names = names;
        this.pairs = pairs;
        this.heapBytes = heapBytes;
    }

    private static long pair(int measurement, int name, int witness) {
        return ((long) measurement << NAME_BITS | name) << WITNESS_BITS | witness;
    }

    private static int measurementOf(long pair) {
        return (int) (pair >>> WITNESS_BITS + NAME_BITS);
    }

    private static int nameOf(long pair) {
        return (int) (pair >>> WITNESS_BITS) & NAMES_MAX - 1;
    }

    private static int witnessOf(long pair) {
        return (int) pair & Integer.MAX_VALUE;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** The ordinals of the measurements with a witness that is not among some series. */
    BitSet uncertainFor(RoaringBitmap some) {
        BitSet uncertain = new BitSet();
        for (long pair : pairs) {
            if (!uncertain.get(measurementOf(pair)) && !some.contains(witnessOf(pair))) {
                uncertain.set(measurementOf(pair));
            }
        }
        return uncertain;
    }

    /**
     * Visits pairs in their order, until the visitor returns false.
     *
     * @param measurements all of the file, sorted
     * @param skipped ordinals of measurements
     */
    void forEach(List<String> measurements, BitSet skipped, Predicate<TagValue> visitor) {
        for (long pair : pairs) {
            int measurement = measurementOf(pair);
            TagValue name = names.get(nameOf(pair));
            if (!skipped.get(measurement)
                    && !visitor.test(
                            new TagValue(
                                    measurements.get(measurement), name.key(), name.value()))) {
                return;
            }
        }
    }

    /** Takes the postings of names in any order, each once for each range of a join. */
    static final class Builder {
        private final long bytesMax;
        private final Map<TagValue, Integer> ordinals = new HashMap<>();
        private long[] pairs = new long[16];
        private int count;
        private long namesBytes;

        Builder(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        /** Whether it has outgrown its bytes; it takes nothing then. */
        boolean isTooLarge() {
            return namesBytes + (long) Long.BYTES * count > bytesMax
                    || ordinals.size() == NAMES_MAX;
        }

        /**
         * @param join of all measurements of the file, sorted
         * @param value empty in a summary of tags
         */
        void add(MeasurementJoin join, String tag, String value, Names.Postings postings) {
            if (isTooLarge()) {
                return;
            }
            TagValue name = new TagValue("", tag, value);
            if (ordinals.putIfAbsent(name, ordinals.size()) == null) {
                namesBytes += name.heapBytes();
            }
            int ordinal = ordinals.get(name);
            join.forEachNewestSeries(
                    postings, (measurement, series) -> add(pair(measurement, ordinal, series)));
        }

        private void add(long pair) {
            if (count == pairs.length) {
                pairs = Arrays.copyOf(pairs, 2 * count);
            }
            pairs[count++] = pair;
        }

        /** Empty if it is too large. */
        Optional<TagSummary> build() {
            if (isTooLarge()) {
                return Optional.empty();
            }
            List<TagValue> names = ordinals.keySet().stream().sorted().toList();
            int[] ranks = new int[names.size()];
            for (int rank = 0; rank < ranks.length; rank++) {
                ranks[ordinals.get(names.get(rank))] = rank;
            }
            for (int at = 0; at < count; at++) {
                long pair = pairs[at];
                pairs[at] = pair(measurementOf(pair), ranks[nameOf(pair)], witnessOf(pair));
            }
            Arrays.sort(pairs, 0, count);
            int kept = 0;
            for (int at = 0; at < count; at++) {
                if (at + 1 == count || (pairs[at] ^ pairs[at + 1]) >>> WITNESS_BITS != 0) {
                    pairs[kept++] = pairs[at];
                }
            }
            long bytes = namesBytes + (long) Long.BYTES * kept;
            return Optional.of(new TagSummary(names, Arrays.copyOf(pairs, kept), bytes));
        }
    }
}
