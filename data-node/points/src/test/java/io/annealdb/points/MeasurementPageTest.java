package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MeasurementPageTest {
    @Test
    void holdsTheUnionOfItsSourcesAsFarAsTheRangeGoes() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            String after = random.nextBoolean() ? null : "m" + random.nextInt(20);
            MeasurementRange range = new MeasurementRange(after, 1 + random.nextInt(12));
            MeasurementPage<Integer> page =
                    new MeasurementPage<>(range, keys -> keys, Integer::sum);
            SortedMap<String, Integer> all = new TreeMap<>();
            for (int sources = random.nextInt(5); sources > 0; sources--) {
                SortedMap<String, Integer> some = new TreeMap<>();
                random.ints(random.nextInt(10), 0, 20)
                        .forEach(i -> some.put("m" + i, random.nextInt(30)));
                page.addAll(some);
                some.forEach((name, keys) -> all.merge(name, keys, Integer::sum));
            }

            SortedMap<String, Integer> expected = new TreeMap<>();
            for (Map.Entry<String, Integer> each : all.entrySet()) {
                if (!range.isBefore(each.getKey()) && !isFull(expected, range)) {
                    expected.put(each.getKey(), each.getValue());
                }
            }
            assertThat(page.entries()).containsExactlyElementsOf(expected.entrySet());
            assertThat(page.next().map(MeasurementRange::after))
                    .isEqualTo(
                            isFull(expected, range)
                                    ? Optional.of(expected.lastKey())
                                    : Optional.empty());
        }
    }

    private static boolean isFull(Map<String, Integer> page, MeasurementRange range) {
        int keys = page.values().stream().mapToInt(each -> each).sum();
        return page.size() == range.max() || keys >= range.keysMax();
    }
}
