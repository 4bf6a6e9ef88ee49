package io.annealdb.storage.block;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * When each series of a file begins and ends, in steps of the file's time. Where series come and
 * go, as those of pods do, an hour has few of those in a merged file. Immutable.
 */
final class SeriesLifetimes {
    private static final int STEPS_MAX = 1 << 10;
    private static final int SERIES_PER_STEP_MIN = 16;

    /** Of the objects around a bitmap, and around each of its containers. */
    private static final int OBJECT_BYTES = 64;

    private final long minTime;
    private final long maxTime;
    private final int shift;

    /** By step, the series whose first row lies in it; null where there is none. */
    private final RoaringBitmap[] beginning;

    /** The same by their last rows. */
    private final RoaringBitmap[] ending;

    /** Reads the file's index once, with four bytes of heap a series meanwhile. */
    SeriesLifetimes(BlockFile file, SeriesTable series) {
        minTime = file.summary().minTime();
        maxTime = file.summary().maxTime();
        int count = series.seriesCount();
        int steps =
                Integer.highestOneBit(
                        Math.max(2, Math.min(STEPS_MAX, count / SERIES_PER_STEP_MIN)));
        int spanBits = Long.SIZE - Long.numberOfLeadingZeros(maxTime - minTime);
        shift = Math.max(0, spanBits - Integer.numberOfTrailingZeros(steps));
        beginning = new RoaringBitmap[step(maxTime) + 1];
        ending = new RoaringBitmap[beginning.length];

        int[] byPlace = new int[count];
        BlockCursor blocks = new BlockCursor(file);
        Arrays.setAll(
                byPlace,
                place -> firstAndLast(blocks.select(place, Long.MIN_VALUE, Long.MAX_VALUE)));
        // In the order of numbers, in which bitmaps only append.
        IntIterator ids = series.numbers.getIntIterator();
        for (int sorted = 0; ids.hasNext(); sorted++) {
            int id = ids.next();
            int both = byPlace[series.placeOfSorted(sorted)];
            add(beginning, both / STEPS_MAX, id);
            add(ending, both % STEPS_MAX, id);
        }
        bitmaps().forEach(RoaringBitmap::runOptimize);
        bitmaps().forEach(RoaringBitmap::trim);
    }

    private int firstAndLast(BlockCursor blocks) {
        return step(blocks.oldest()) * STEPS_MAX + step(blocks.newest());
    }

    private static void add(RoaringBitmap[] byStep, int step, int id) {
        if (byStep[step] == null) {
            byStep[step] = new RoaringBitmap();
        }
        byStep[step].add(id);
    }

    private int step(long time) {
        return (int) (Math.max(minTime, Math.min(maxTime, time)) - minTime >>> shift);
    }

    /**
     * Removes series that end before a range of time or begin after it, by a step or more.
     *
     * @param series of the file
     */
    void keepBetween(RoaringBitmap series, long from, long to) {
        keepSteps(series, beginning, 0, step(to) + 1);
        keepSteps(series, ending, step(from), ending.length);
    }

    /**
     * Those of some series that begin or end in a step which lies within a range of time.
     *
     * @param series of the file
     */
    RoaringBitmap withEdgeBetween(RoaringBitmap series, long from, long to) {
        int first = from <= minTime ? 0 : step(from) + 1;
        int end = to >= maxTime ? ending.length : step(to);
        if (first >= end) {
            return new RoaringBitmap();
        }
        RoaringBitmap ended = series.clone();
        keepSteps(ended, ending, first, end);
        RoaringBitmap begun = RoaringBitmap.andNot(series, ended);
        keepSteps(begun, beginning, first, end);
        ended.or(begun);
        return ended;
    }

    /** Each series is in one step, so the smaller side decides. */
    private static void keepSteps(RoaringBitmap series, RoaringBitmap[] byStep, int from, int to) {
        if (2 * (to - from) < byStep.length) {
            series.and(union(byStep, from, to));
        } else {
            series.andNot(union(byStep, 0, from));
            series.andNot(union(byStep, to, byStep.length));
        }
    }

    private static RoaringBitmap union(RoaringBitmap[] byStep, int from, int to) {
        return RoaringBitmap.or(
                Arrays.stream(byStep, from, to).filter(Objects::nonNull).iterator());
    }

    private Stream<RoaringBitmap> bitmaps() {
        return Stream.of(beginning, ending).flatMap(Arrays::stream).filter(Objects::nonNull);
    }

    long heapBytes() {
        return bitmaps()
                .mapToLong(bitmap ->
                        bitmap.getLongSizeInBytes()
                                + OBJECT_BYTES * (2L + bitmap.getContainerCount()))
                .sum();
    }
}
