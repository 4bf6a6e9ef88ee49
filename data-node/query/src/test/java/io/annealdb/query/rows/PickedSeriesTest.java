package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.query.exec.GroupKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PickedSeriesTest {
    private static final List<String> TAGS = List.of("h");

    /** Two measurements with such a series do not fit into one predicate. */
    private static final int KEY_BYTES = PickedSeries.TEXT_BYTES_MAX * 2 / 3;

    private static int measurementsNamed(long heapBytes) {
        PickedSeries picked = new PickedSeries(TAGS, heapBytes);
        for (int named = 0; ; named++) {
            SeriesKey series = SeriesKey.of("m" + named, Map.of("h", "x".repeat(KEY_BYTES)));
            GroupKey group = GroupKey.by(TAGS).apply(series);
            if (!picked.add("m" + named, List.of(Map.entry(group, List.of(series))))) {
                return named;
            }
        }
    }

    @Test
    void predicatesEndWhereTheirHeapDoes() {
        assertThat(measurementsNamed(10L * KEY_BYTES)).isBetween(3, 9);
    }

    @Test
    void theFirstPredicateNeedsNoRoom() {
        assertThat(measurementsNamed(0)).isOne();
    }

    @Test
    void predicatesAreBoundedWhateverTheHeap() {
        assertThat(measurementsNamed(Long.MAX_VALUE)).isEqualTo(PickedSeries.PREDICATES_MAX);
    }
}
