package io.annealdb.storage.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneUnionsTest {
    private final LaneUnions unions = new LaneUnions();

    /** One for each field. */
    private static List<Shape> shapes(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(field -> Shape.of(new Shape.Column("f" + field, FieldType.FLOAT)))
                .toList();
    }

    @Test
    void seriesWithSomeOfTheSameFieldsShareTheirLanes() {
        unions.of(shapes(0, 50));
        Shape.Column[] all = unions.of(shapes(30, 80));

        assertThat(all).isEqualTo(Lane.union(shapes(0, 80)));
        assertThat(unions.of(shapes(10, 60))).isSameAs(all);
    }

    @Test
    void aSeriesDoesNotGetThousandsOfLanesOfOthers() {
        assertThat(unions.of(shapes(0, 5_000))).hasSize(5_000);
        assertThat(unions.of(shapes(0, 100))).hasSize(100);
        for (int series = 1; series < 50; series++) {
            List<Shape> own = shapes(100 * series, 100 * series + 100);
            assertThat(unions.of(own)).contains(Lane.union(own)).hasSizeLessThan(1_000);
        }
    }
}
