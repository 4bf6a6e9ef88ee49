package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TagOrderTest {
    private static final List<String> VALUES = List.of("a", "a\0", "a\0b", "a\1", "ab", "é", "世");

    private final List<String> names = IntStream.range(0, 300).mapToObj(i -> "t" + i).toList();
    private final Random random = new Random(2);

    @Test
    void keysSortAsTheValuesOfAllTagsDo() {
        TagOrder order = new TagOrder(names, 0);
        for (int i = 0; i < 5_000; i++) {
            SeriesKey one = series();
            SeriesKey other = series();
            assertThat(Integer.signum(order.sortKey(one).compareTo(order.sortKey(other))))
                    .as("%s, %s", one, other)
                    .isEqualTo(Integer.signum(Arrays.compare(values(one), values(other))));
        }
    }

    @Test
    void missingTagsTakeNoRoom() {
        assertThat(new TagOrder(names, 0).sortKey(SeriesKey.ofCanonical("m,t7=x"))).hasSize(5);
    }

    private SeriesKey series() {
        Map<String, String> tags = new HashMap<>();
        for (int tag : new int[] {0, 1, 171, 172, 299}) {
            if (random.nextBoolean()) {
                tags.put(names.get(tag), VALUES.get(random.nextInt(VALUES.size())));
            }
        }
        return SeriesKey.of("m", tags);
    }

    private String[] values(SeriesKey series) {
        return series.tags(names.toArray(String[]::new));
    }
}
