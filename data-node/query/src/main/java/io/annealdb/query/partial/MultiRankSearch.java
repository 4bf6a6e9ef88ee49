package io.annealdb.query.partial;

import io.annealdb.query.partial.RankSearch.Sink;
import io.annealdb.query.partial.RankSearch.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the keys at several places of the order in two passes, where a {@link RankSearch} for each
 * would take a pass or more each. The first counts the keys in equal parts of their range, the
 * second copies those of the parts that have a place. A part with too many is searched again.
 */
final class MultiRankSearch {
    /** Of all places together: 2 MB. */
    private static final int COPIED_MAX = 1 << 18;

    /**
     * Keys that are neighbours in the order, and the places among them.
     *
     * @param before how many keys are less
     * @param from the offset of its first place among those that are wanted
     * @param to after that of its last
     */
    private record Part(int index, long before, long count, int from, int to) {}

    private final Source source;
    private final long count;
    private final long[] places;
    private final long[] keys;
    private final int copiedMax;

    private MultiRankSearch(Source source, long count, long[] places, int copiedMax) {
        this.source = source;
        this.count = count;
        this.places = places;
        this.keys = new long[places.length];
        this.copiedMax = copiedMax;
    }

    /**
     * @param count of the source's keys
     * @param places ascending, from 0 and below that
     * @param copiedMax so many keys may be copied for each place
     */
    static long[] keysAt(Source source, long count, long[] places, int copiedMax) {
        MultiRankSearch search = new MultiRankSearch(source, count, places, copiedMax);
        search.find(KeyHistogram.ofAll(source), 0, 0, places.length);
        return search.keys;
    }

    /**
     * @param before how many keys are less than those of the histogram
     */
    private void find(KeyHistogram histogram, long before, int from, int to) {
        List<Part> copied = new ArrayList<>();
        long room = Math.min((long) copiedMax * (to - from), COPIED_MAX);
        for (Part part : partsWithPlaces(histogram, before, from, to)) {
            long least = histogram.least(part.index);
            long greatest = histogram.greatest(part.index);
            if (least == greatest) {
                Arrays.fill(keys, part.from, part.to, least);
            } else if (part.count <= room) {
                room -= part.count;
                copied.add(part);
            } else if (part.to - part.from == 1) {
                keys[part.from] = new RankSearch(source, count, places[part.from], copiedMax).key();
            } else {
                find(KeyHistogram.of(source, least, greatest), part.before, part.from, part.to);
            }
        }
        if (!copied.isEmpty()) {
            copyAndSelect(histogram, copied);
        }
    }

    private List<Part> partsWithPlaces(KeyHistogram histogram, long below, int from, int to) {
        List<Part> parts = new ArrayList<>();
        long before = below;
        for (int index = 0, next = from; next < to; before += histogram.count(index++)) {
            int first = next;
            while (next < to && places[next] < before + histogram.count(index)) {
                next++;
            }
            if (next > first) {
                parts.add(new Part(index, before, histogram.count(index), first, next));
            }
        }
        return parts;
    }

    private void copyAndSelect(KeyHistogram histogram, List<Part> parts) {
        Copy copy = new Copy(histogram, parts);
        source.forEach(copy);
        int start = 0;
        for (Part part : parts) {
            long[] offsets = Arrays.copyOfRange(places, part.from, part.to);
            for (int at = 0; at < offsets.length; at++) {
                offsets[at] -= part.before;
            }
            Selection.selectAll(copy.found, start, start + (int) part.count, offsets);
            for (int at = 0; at < offsets.length; at++) {
                keys[part.from + at] = copy.found[start + (int) offsets[at]];
            }
            start += (int) part.count;
        }
    }

    /** Copies the keys of some parts, those of one after those of the other. */
    private static final class Copy implements Sink {
        private static final int UNWANTED = -1;

        private final KeyHistogram histogram;
        private final long[] found;

        /** By part: where its next key goes. */
        private final int[] next = new int[KeyHistogram.OUTSIDE + 1];

        Copy(KeyHistogram histogram, List<Part> parts) {
            this.histogram = histogram;
            Arrays.fill(next, UNWANTED);
            int size = 0;
            for (Part part : parts) {
                next[part.index] = size;
                size += (int) part.count;
            }
            found = new long[size];
        }

        @Override
        public void listed(long[] keys, int length) {
            for (int at = 0; at < length; at++) {
                int part = histogram.partOf(keys[at]);
                if (next[part] != UNWANTED) {
                    found[next[part]++] = keys[at];
                }
            }
        }

        @Override
        public void counted(long[] pairs, int length) {
            for (int at = 0; at < length; at += 2) {
                int part = histogram.partOf(pairs[at]);
                if (next[part] != UNWANTED) {
                    Arrays.fill(found, next[part], next[part] + (int) pairs[at + 1], pairs[at]);
                    next[part] += (int) pairs[at + 1];
                }
            }
        }
    }
}
