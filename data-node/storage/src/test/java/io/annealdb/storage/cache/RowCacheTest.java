package io.annealdb.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowCacheTest {
    /** Writes a row to each series, whose number is that of its host. */
    private static RowCache written(RowCache cache, int from, int to) {
        Rows.Builder rows = Rows.builder();
        for (int host = from; host < to; host++) {
            rows.add(
                    SeriesKey.of("m", Map.of("host", String.valueOf(host))),
                    1,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(1)));
        }
        Rows batch = rows.build();
        cache.append(batch, cache.prepare(batch, key -> Integer.parseInt(key.tag("host"))));
        return cache;
    }

    @Test
    void onlySeriesThatAreNewToTheShardMakeAFlushWorthMore() {
        RowCache first = written(new RowCache(), 0, 100);
        RowCache same = written(first.successor().successor(), 0, 100);
        RowCache others = written(same.successor(), 100, 200);

        assertThat(same.rowBytes()).isEqualTo(first.rowBytes()).isLessThan(same.bytes());
        assertThat(others.rowBytes()).isEqualTo(others.bytes()).isEqualTo(same.bytes());
    }
}
