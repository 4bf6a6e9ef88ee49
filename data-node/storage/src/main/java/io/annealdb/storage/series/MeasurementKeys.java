package io.annealdb.storage.series;

import com.google.common.base.CharMatcher;
import io.annealdb.points.SeriesKey;
import java.util.BitSet;
import java.util.Map;

/**
 * Where the keys of a measurement stand together in a file, among those of a few others. Their
 * numbers may lie all over it: each pod of Prometheus brings a series to every metric.
 */
record MeasurementKeys(KeyRange range, int firstChunk, int lastChunk) {
    private static final byte[] AFTER_COMMA = {',' + 1};

    /** What may be escaped in a key, and what bytes that are not UTF-8 are read as. */
    private static final CharMatcher AMBIGUOUS = CharMatcher.anyOf("\\, =\"\uFFFD");

    static MeasurementKeys of(SortedTable keys, String measurement) {
        byte[] from = SeriesKey.of(measurement, Map.of()).bytes();
        byte[] to = Terms.named(from, AFTER_COMMA);
        int first = keys.chunkOf(from, from.length, 0);
        return new MeasurementKeys(
                new KeyRange(from, to), first, keys.chunkOf(to, to.length, first));
    }

    /** Whether all keys of a measurement are in its range: no other bytes have the same text. */
    static boolean isUnambiguous(String measurement) {
        return AMBIGUOUS.matchesNoneOf(measurement);
    }

    int chunkCount() {
        return lastChunk - firstChunk + 1;
    }

    void addTo(BitSet chunks) {
        chunks.set(firstChunk, lastChunk + 1);
    }
}
