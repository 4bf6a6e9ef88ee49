package io.annealdb.storage.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.roaringbitmap.RoaringBitmap;

class WantedNumbersTest {
    private final Random random = new Random(1);

    private RoaringBitmap some(int count) {
        return RoaringBitmap.bitmapOfUnordered(random.ints(count, 0, 400_000).toArray());
    }

    @ParameterizedTest
    @CsvSource({"10000, 30", "30, 10000", "500, 500"})
    void postingsOfAnySizeIntersectAsBitmapsDo(int wantedCount, int postingsCount) {
        RoaringBitmap all = some(wantedCount);
        WantedNumbers wanted = new WantedNumbers(all);
        int intersecting = 0;
        for (int name = 0; name < 500; name++) {
            RoaringBitmap postings = some(postingsCount);
            assertThat(wanted.hasAny(postings)).isEqualTo(RoaringBitmap.intersects(all, postings));
            intersecting += wanted.hasAny(postings) ? 1 : 0;
        }
        assertThat(intersecting).isBetween(100, 400);
    }
}
