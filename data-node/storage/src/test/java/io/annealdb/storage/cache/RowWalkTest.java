package io.annealdb.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Each;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RowWalkTest {
    private final RowCache cache = new RowCache();

    private CachedSeries append(int id, long from, long to) {
        SeriesKey key = SeriesKey.ofCanonical("m,h=" + id);
        Rows.Builder batch = Rows.builder();
        for (long time = from; time < to; time++) {
            batch.add(
                    key, time, new Stamp(1, 1, 1), Map.of("f", new FieldValue.IntegerValue(time)));
        }
        Rows rows = batch.build();
        cache.append(rows, cache.prepare(rows, any -> id));
        return cache.held(key);
    }

    @Test
    void walksSideBySideHaveTheirOwnRowsUpToTheMark() {
        int many = 2 * RowWalk.ROWS_AHEAD_MAX + 1;
        List<CachedSeries> series =
                List.of(append(0, 5, many), append(1, 0, 50), append(2, 20, 30), append(3, 0, 5));
        append(2, 10, 20);
        long mark = cache.mark();
        append(1, 50, 60);

        List<RowWalk> walks = Each.map(series, each -> new RowWalk(cache, each, mark, 5, many));
        RowWalk.advance(walks);

        assertThat(Each.map(walks, walk -> walk.finish().times()))
                .containsExactly(
                        LongStream.range(5, many).toArray(),
                        LongStream.range(5, 50).toArray(),
                        LongStream.range(10, 30).toArray(),
                        new long[0]);
    }

    @Test
    void readsOfEarlierTimesAndOfTheNewestRowsCostNoWalk() {
        CachedSeries series = append(0, 100, 40_000);
        for (int read = 0; read < 20; read++) {
            CacheRuns.gather(cache, series, cache.mark(), 0, 99);
            CacheRuns.gather(cache, series, cache.mark(), 39_990, 50_000);
        }
        assertThat(cache.isReadOften()).isFalse();

        for (int read = 0; read < 20; read++) {
            CacheRuns.gather(cache, series, cache.mark(), 0, 20_000);
        }
        assertThat(cache.isReadOften()).isTrue();
    }
}
