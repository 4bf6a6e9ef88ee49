package io.annealdb.storage.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class SeriesUnionTest {
    private final Random random = new Random(1);

    private RoaringBitmap some(int count) {
        return RoaringBitmap.bitmapOfUnordered(random.ints(count, 0, 400_000).toArray());
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "9, 9", "100, 30", "3000, 40", "50, 3000"})
    void hasTheWantedSeriesOfAllNamesAndChangesNone(int names, int seriesMax) {
        RoaringBitmap among = some(200_000);
        RoaringBitmap expected = new RoaringBitmap();
        SeriesUnion union = new SeriesUnion();
        RoaringBitmap large = some(5_000);
        RoaringBitmap before = large.clone();
        union.add(large);
        expected.or(large);
        for (int name = 0; name < names; name++) {
            RoaringBitmap series = some(1 + random.nextInt(seriesMax));
            union.add(series, among);
            expected.or(series);
        }

        assertThat(union.finish(among).toArray())
                .isEqualTo(RoaringBitmap.and(expected, among).toArray());
        assertThat(large.toArray()).isEqualTo(before.toArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {300_000, 1_000_000_000})
    void keepsTheNumbersOutsideTheRangeOfTheFirstOnes(int span) {
        int[] numbers =
                IntStream.concat(
                                random.ints(40_000, 200_000, 200_000 + span),
                                random.ints(40_000, 0, 2 * span))
                        .toArray();
        SeriesUnion union = new SeriesUnion();

        IntStream.of(numbers).forEach(union::accept);

        assertThat(union.finish().toArray())
                .isEqualTo(IntStream.of(numbers).sorted().distinct().toArray());
    }
}
