package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final long[] EDGES = {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, Long.MAX_VALUE};
    private static final int MARGIN = 3;

    private static long[] values(int count, Random random) {
        return switch (random.nextInt(5)) {
            case 0 -> random.longs(count).toArray();
            case 1 -> random.longs(count, 0, 4).toArray();
            case 2 -> random.ints(count, 0, EDGES.length).mapToLong(at -> EDGES[at]).toArray();
            case 3 -> LongStream.range(0, count).toArray();
            default -> LongStream.range(0, count).map(at -> -at).toArray();
        };
    }

    @Test
    void placesOfAStretchGetTheValuesThatSortingGivesThem() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            int count = 1 + random.nextInt(1 << random.nextInt(9));
            long[] values = values(count + 2 * MARGIN, random);
            long[] sorted = values.clone();
            Arrays.sort(sorted, MARGIN, MARGIN + count);
            long[] places =
                    random.longs(1 + random.nextInt(4), 0, count).sorted().distinct().toArray();

            Selection.selectAll(values, MARGIN, MARGIN + count, places);

            for (long place : places) {
                assertThat(values[MARGIN + (int) place]).isEqualTo(sorted[MARGIN + (int) place]);
            }
            Arrays.sort(values, MARGIN, MARGIN + count);
            assertThat(Arrays.mismatch(values, sorted)).as("round %d", round).isNegative();
        }
    }
}
