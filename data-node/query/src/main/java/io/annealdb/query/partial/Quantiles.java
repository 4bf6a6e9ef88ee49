package io.annealdb.query.partial;

import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Arrays;
import java.util.List;

/**
 * Which quantiles of a bucket are wanted.
 *
 * @param ranks of percentiles
 */
public record Quantiles(List<Double> ranks, boolean median) {
    public static final Quantiles NONE = new Quantiles(List.of(), false);

    public Quantiles {
        ranks = List.copyOf(ranks);
    }

    /**
     * @param calls medians and percentiles
     */
    public static Quantiles of(List<Aggregate> calls) {
        return new Quantiles(
                calls.stream()
                        .filter(call -> !isMedian(call))
                        .map(Aggregate::parameter)
                        .distinct()
                        .toList(),
                calls.stream().anyMatch(Quantiles::isMedian));
    }

    static boolean isMedian(Aggregate call) {
        return call.function().equals("median");
    }

    public int size() {
        return ranks.size() + (median ? 1 : 0);
    }

    /** Which of so many values in order a call needs last, from 0; it may be none of them. */
    static long place(Aggregate call, long count) {
        return isMedian(call) ? count / 2 : place(call.parameter(), count);
    }

    static long place(double rank, long count) {
        return (long) Math.floor(count * rank / 100 + 0.5) - 1;
    }

    /**
     * Those that all of them need, of at least one value; the nearest for one without a result.
     * Ascending, no two the same.
     */
    long[] places(long count) {
        long[] places = new long[ranks.size() + (median ? 2 - (int) (count % 2) : 0)];
        for (int at = 0; at < places.length; at++) {
            long place =
                    at < ranks.size()
                            ? place(ranks.get(at), count)
                            : count / 2 - (at - ranks.size());
            places[at] = Math.max(0, Math.min(count - 1, place));
        }
        return sortedAndDistinct(places, places.length);
    }

    /**
     * Those that the results of some calls need among so many values. Ascending, no two the same.
     */
    static long[] placesOfResults(List<Aggregate> calls, long count) {
        long[] places = new long[2 * calls.size()];
        int length = 0;
        for (Aggregate call : calls) {
            long place = place(call, count);
            if (0 <= place && place < count) {
                places[length++] = place;
                if (isMedian(call) && count % 2 == 0) {
                    places[length++] = place - 1;
                }
            }
        }
        return sortedAndDistinct(places, length);
    }

    /** Of the first so many, which are moved. */
    static long[] sortedAndDistinct(long[] places, int length) {
        Arrays.sort(places, 0, length);
        int kept = Math.min(1, length);
        for (int at = 1; at < length; at++) {
            if (places[at] != places[kept - 1]) {
                places[kept++] = places[at];
            }
        }
        return kept == places.length ? places : Arrays.copyOf(places, kept);
    }
}
