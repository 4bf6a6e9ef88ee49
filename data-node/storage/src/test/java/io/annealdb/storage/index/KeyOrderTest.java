package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class KeyOrderTest {
    private static final int FIRST = 65_000;

    @Test
    void anySeriesComeInOrderWhileTheTableGrowsAndForEarlierReaders() {
        Random random = new Random(1);
        KeyTable table = new KeyTable();
        List<KeysInMemory> readers = new ArrayList<>();
        for (int round = 0; round < 200; round++) {
            for (int left = 1 << random.nextInt(8); left > 0; left--) {
                table.add(
                        SeriesKey.ofCanonical("m,a=" + random.nextInt(50) + ",b=" + table.size()));
            }
            readers.add(table.keys(FIRST));
            KeysInMemory keys =
                    readers.get(random.nextBoolean() ? round : random.nextInt(round + 1));
            RoaringBitmap some = new RoaringBitmap();
            random.ints(1L << random.nextInt(13), FIRST - 5, FIRST + table.size())
                    .forEach(some::add);

            assertThat(keys.inOrder(some))
                    .isEqualTo(
                            some.stream()
                                    .filter(keys::has)
                                    .boxed()
                                    .sorted(Comparator.comparing(keys::key))
                                    .mapToInt(number -> number)
                                    .toArray());
        }
    }

    @Test
    void aNewSeriesIsComparedWithFewOthers() {
        int[] even = IntStream.range(0, 10_000).map(at -> 2 * at).toArray();
        List<Integer> compared = new ArrayList<>();

        int[] all =
                KeyOrder.merged(
                        new int[] {15_001},
                        even,
                        number -> {
                            compared.add(number);
                            return SeriesKey.ofCanonical("m,a=" + (100_000 + number));
                        });

        assertThat(all).hasSize(10_001).isSorted();
        assertThat(compared).hasSizeLessThan(32);
    }
}
