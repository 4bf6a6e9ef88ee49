package io.annealdb.storage.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class RanksTest {
    @Test
    void ranksAreRightAcrossLongRunsAndAmongManyGaps() {
        Random random = new Random(1);
        for (int round = 0; round < 60; round++) {
            RoaringBitmap numbers = new RoaringBitmap();
            int longest = 1 + random.nextInt(17);
            for (long at = random.nextInt(99); at < 200_000; at += 1L << random.nextInt(longest)) {
                long end = at + (1L << random.nextInt(longest));
                numbers.add(at, end);
                at = end;
            }
            numbers.runOptimize();
            int[] all = numbers.toArray();
            int share = 1 << random.nextInt(13);
            int[] asked =
                    IntStream.range(0, all.length)
                            .filter(rank -> random.nextInt(share) == 0)
                            .toArray();
            Ranks ranks = new Ranks(numbers);

            assertThat(IntStream.of(asked).map(rank -> ranks.of(all[rank])).toArray())
                    .isEqualTo(asked);
        }
    }
}
