package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AppendOnlyTableTest {
    private final AppendOnlyTable<Integer> table = new AppendOnlyTable<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 0xFFFF0000, -1})
    void findsEachElementHoweverManyShareAHash(int hashBits) {
        IntUnaryOperator hash = number -> number * 0x9E3779B9 & hashBits;
        for (int number = 0; number < 1000; number++) {
            table.add(hash.applyAsInt(number), number);
        }
        for (int number = 0; number < 2000; number++) {
            Integer wanted = number;
            assertThat(table.find(hash.applyAsInt(number), wanted::equals))
                    .isEqualTo(number < 1000 ? wanted : null);
        }
        int[] hashes = IntStream.range(0, 2000).map(hash).toArray();
        Integer[] first = new Integer[hashes.length];
        table.firstOfEach(hashes, first);
        assertThat(first).isEqualTo(IntStream.of(hashes).mapToObj(table::first).toArray());
        List<Integer> all = new ArrayList<>();
        table.forEach(all::add);
        assertThat(all).isEqualTo(IntStream.range(0, 1000).boxed().toList());
    }

    @Test
    void theFirstOfAHashIsNeverOfAnother() {
        table.add(4, 1);
        assertThat(table.first(4)).isEqualTo(1);
        assertThat(table.first(4 + (1 << 20))).isNull();
        assertThatThrownBy(() -> table.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aReaderFindsAllThatWasAddedWhileTheTableGrows() {
        int count = 300_000;
        AtomicInteger added = new AtomicInteger();
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> {
                    for (int number = 0; number < count; number++) {
                        table.add(number * 0x9E3779B9, number);
                        added.set(number + 1);
                    }
                });
        while (!writer.isDone()) {
            int newest = added.get() - 1;
            if (newest >= 0) {
                assertThat(table.first(newest * 0x9E3779B9)).isEqualTo(newest);
                assertThat(table.first((newest + 1) * 0x9E3779B9)).isIn(null, newest + 1);
            }
        }
        writer.join();
        assertThat(table.size()).isEqualTo(count);
    }
}
