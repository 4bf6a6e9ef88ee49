package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MultiRankSearchTest {
    private final Random random = new Random(1);
    private int passes;

    /** The first half is listed, the second counted. */
    private long[] search(long[] keys, long[] places, int copiedMax) {
        int half = keys.length / 2;
        long[] pairs =
                Arrays.stream(keys, half, keys.length)
                        .flatMap(key -> LongStream.of(key, 1))
                        .toArray();
        RankSearch.Source source =
                sink -> {
                    passes++;
                    sink.listed(keys, half);
                    sink.counted(pairs, pairs.length);
                };
        return MultiRankSearch.keysAt(source, keys.length, places, copiedMax);
    }

    private static long[] bySorting(long[] keys, long[] places) {
        long[] sorted = Arrays.stream(keys).sorted().toArray();
        return Arrays.stream(places).map(place -> sorted[(int) place]).toArray();
    }

    /** Of all sizes, a few with outliers at both ends, or clusters. */
    private long key(int kind) {
        return switch (kind) {
            case 0 -> random.nextLong() >> random.nextInt(Long.SIZE);
            case 1 ->
                    random.nextInt(50) > 0 ? random.nextInt(9) : Long.MAX_VALUE + random.nextInt(2);
            default -> ((long) random.nextInt(3) << 40) + random.nextInt(5_000);
        };
    }

    @Test
    void keysAreThoseOfASort() {
        for (int round = 0; round < 300; round++) {
            int kind = round % 3;
            long[] keys =
                    LongStream.generate(() -> key(kind)).limit(random.nextInt(1, 2_000)).toArray();
            long[] places =
                    random.longs(random.nextInt(1, 30), 0, keys.length)
                            .distinct()
                            .sorted()
                            .toArray();

            assertThat(search(keys, places, 1 << random.nextInt(10)))
                    .as("round %d", round)
                    .isEqualTo(bySorting(keys, places));
        }
    }

    @Test
    void manyPlacesTakeAPassForBoundsOneToCountAndOneToCopy() {
        long[] keys = random.longs(100_000).toArray();
        long[] places = LongStream.range(1, 100).map(rank -> 1_000 * rank).toArray();

        assertThat(search(keys, places, 100)).isEqualTo(bySorting(keys, places));
        assertThat(passes).isEqualTo(3);
    }
}
