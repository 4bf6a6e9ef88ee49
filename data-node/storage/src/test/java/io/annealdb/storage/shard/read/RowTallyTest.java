package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class RowTallyTest {
    @Test
    void seriesBeyondItsSizeGetThePlacesOfThoseThatAreAnswered() {
        int max = RowTally.SERIES_MAX;
        long[] aRowEach =
                IntStream.range(0, max + 5).mapToLong(id -> RowTally.entry(id, 1)).toArray();
        long[] ofTheRest =
                IntStream.range(max, max + 5).mapToLong(id -> RowTally.entry(id, 1)).toArray();
        RowTally tally = new RowTally();
        RoaringBitmap answered = new RoaringBitmap();
        tally.add(aRowEach, 1, 1, 2, answered);
        tally.add(aRowEach, 2, 2, 2, answered);
        tally.add(ofTheRest, 3, 3, 2, answered);
        assertThat(answered).isEqualTo(RoaringBitmap.bitmapOfRange(0, max));
        tally.add(ofTheRest, 4, 4, 2, answered);
        assertThat(answered).isEqualTo(RoaringBitmap.bitmapOfRange(0, max + 5));
    }
}
