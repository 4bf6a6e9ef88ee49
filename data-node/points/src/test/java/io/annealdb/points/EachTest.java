package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EachTest {
    @Test
    void numbersThatChangeAreSortedAsTheyWereFirstRead() {
        List<Integer> all = IntStream.range(0, 10_000).boxed().toList();
        Random random = new Random(1);
        Map<Integer, Long> first = new HashMap<>();

        List<Integer> sorted =
                Each.sorted(
                        all,
                        element -> {
                            long number = random.nextLong();
                            first.putIfAbsent(element, number);
                            return number;
                        });

        assertThat(sorted).hasSameSizeAs(all).map(first::get).isSorted();
    }
}
