package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeyListTest {
    private static KeyList of(int size, LongUnaryOperator key) {
        KeyList list = new KeyList();
        list.add(false, LongStream.range(0, size).map(key).toArray(), 0, size);
        return list;
    }

    @Test
    void listsOfAnyLengthAreMergedWithoutLoss() {
        int[] sizes = {0, 1, 8_191, 8_192, 8_193, 20_000};
        for (int size : sizes) {
            for (int more : sizes) {
                KeyList list = of(size, index -> index);
                list.addAll(of(more, index -> size + index));
                list.add(size + more);
                long[] all = LongStream.rangeClosed(0, size + more).toArray();
                List<long[]> chunks = new ArrayList<>();
                list.forEachChunk((keys, length) -> chunks.add(Arrays.copyOf(keys, length)));
                assertThat(chunks.stream().flatMapToLong(Arrays::stream).sorted().toArray())
                        .isEqualTo(all);
                assertThat(IntStream.range(0, list.size()).mapToLong(list::get).sorted().toArray())
                        .isEqualTo(all);
            }
        }
    }

    @Test
    void aSampleShowsWhetherKeysRepeat() {
        Random random = new Random(1);
        for (int size = 512; size <= 1 << 19; size *= 4) {
            int distinct = size / 5;
            assertThat(of(size, index -> index).mayRepeat()).as("%d that differ", size).isFalse();
            assertThat(of(size, index -> index / 5).mayRepeat()).as("%d in runs", size).isTrue();
            assertThat(of(size, index -> random.nextInt(distinct)).mayRepeat())
                    .as("%d at random", size)
                    .isTrue();
        }
    }
}
