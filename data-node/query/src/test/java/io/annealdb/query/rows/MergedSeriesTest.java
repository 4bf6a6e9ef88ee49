package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.CompiledSelect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many series merge by time, however little memory there is for their rows. */
class MergedSeriesTest {
    private record Row(long time, SeriesKey series) {}

    private static MergedSeries merged(
            List<TimesSource> sources, boolean ascending, long bytesMax, String where) {
        return merged(sources, ascending, bytesMax, where, Long.MAX_VALUE);
    }

    private static MergedSeries merged(
            List<TimesSource> sources,
            boolean ascending,
            long bytesMax,
            String where,
            long rowsMax) {
        return merged(
                sources,
                ascending,
                new QueryMemory(Long.MAX_VALUE, bytesMax).enter(),
                where,
                rowsMax);
    }

    private static MergedSeries merged(
            List<TimesSource> sources,
            boolean ascending,
            QueryMemory.Room room,
            String where,
            long rowsMax) {
        CompiledSelect select =
                TimesSource.compiled(
                        "SELECT v FROM m " + where + (ascending ? "" : " ORDER BY time DESC"));
        MeasurementRead read = TimesSource.read(sources, select);
        List<SeriesGroups.Part> parts = sources.stream().map(each -> part(read, each)).toList();
        QueryContext context =
                new QueryContext("db", null, 0, QueryLimits.NONE, () -> false, room, note -> {});
        return new MergedSeries(parts, RowOrder.byTime(ascending), rowsMax, context);
    }

    private static SeriesGroups.Part part(MeasurementRead read, TimesSource source) {
        List<SeriesKey> series = source.series(read.series());
        GroupKey all = GroupKey.of("m", List.of(), List.of());
        return new SeriesGroups.Part(read, source, all, series, series.size());
    }

    private static List<Row> rows(MergedSeries merged) {
        List<Row> rows = new ArrayList<>();
        for (; merged.head() != null; merged.advance()) {
            SeriesCursor at = merged.head();
            rows.add(new Row(at.time(), at.run().series()));
        }
        return rows;
    }

    private static SeriesKey host(int number) {
        return SeriesKey.of("m", Map.of("host", "h" + number));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noRowIsLostOrOutOfOrderWhereTimeIsReadInSlices(long seed) {
        Random random = new Random(seed);
        List<TimesSource> sources =
                List.of(new TimesSource(), new TimesSource(), new TimesSource());
        List<Row> expected = new ArrayList<>();
        long min = 3_000;
        for (int i = 0; i < sources.size(); i++) {
            // The last has few series, which are streamed beside those of the others.
            int hosts = i == 2 ? 5 : 40;
            for (int number = 0; number < hosts; number++) {
                SeriesKey key = host(100 * i + number);
                TreeSet<Long> times = new TreeSet<>();
                for (int row = 0; row < 100; row++) {
                    long time = random.nextInt(200) * 50L + (random.nextInt(4) == 0 ? 1L << 50 : 0);
                    times.add(time);
                }
                sources.get(i).points.put(key, times);
                times.tailSet(min).forEach(time -> expected.add(new Row(time, key)));
            }
        }
        boolean ascending = seed % 2 == 0;
        Comparator<Row> byTime = Comparator.comparingLong(Row::time);
        expected.sort(
                (ascending ? byTime : byTime.reversed())
                        .thenComparing(
                                Row::series,
                                ascending ? Comparator.naturalOrder() : Comparator.reverseOrder()));
        long bytesMax = 1L << 8 + random.nextInt(12);
        assertThat(rows(merged(sources, ascending, bytesMax, "WHERE time >= " + min)))
                .isEqualTo(expected);
    }

    @Test
    void noMoreRowsAreReadAtOnceThanMemoryHasRoomFor() {
        TimesSource source = new TimesSource();
        for (int host = 0; host < 100; host++) {
            TreeSet<Long> times = new TreeSet<>();
            for (long row = 0; row < 1_000; row++) {
                times.add(row * 10_000_000_000L);
            }
            source.points.put(host(host), times);
        }
        // A row takes 16 bytes, and 21 are its part of a run.
        int roomForRows = 10_000;
        assertThat(rows(merged(List.of(source), true, 37 * roomForRows, ""))).hasSize(100_000);
        assertThat(source.givenByScan).allMatch(rows -> rows <= roomForRows + TimesSource.RUN);
        assertThat(source.givenByScan).hasSizeLessThan(40);
    }

    @Test
    void seriesTooManyForSlicesAreReadAFewTimesOnly(@TempDir Path folder) {
        TimesSource source = new TimesSource();
        for (long host = 0; host < 2_000; host++) {
            source.points.put(host((int) host), new TreeSet<>(List.of(host, 2_000 + host)));
        }
        QueryMemory little = new QueryMemory(400_000, 50_000, new SpillFolder(folder, 0));
        try (QueryMemory.Room room = little.enter()) {
            assertThat(rows(merged(List.of(source), true, room, "", Long.MAX_VALUE)))
                    .hasSize(4_000)
                    .isSortedAccordingTo(Comparator.comparingLong(Row::time));
        }
        assertThat(source.givenByScan).hasSizeLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theFirstRowsAreTheSameWhereMemoryHasNoRoomForMore(long seed) {
        Random random = new Random(seed);
        TimesSource source = new TimesSource();
        for (int host = 0; host < 300; host++) {
            TreeSet<Long> times = new TreeSet<>();
            for (int row = random.nextInt(40); row >= 0; row--) {
                times.add((long) random.nextInt(1 + 10 * (int) (seed % 3)));
            }
            source.points.put(host(host), times);
        }
        boolean ascending = random.nextBoolean();
        int limit = 1 + random.nextInt(30);
        List<Row> all = rows(merged(List.of(source), ascending, 1 << 30, ""));
        List<Row> first = rows(merged(List.of(source), ascending, 10_000, "", limit));
        assertThat(first.subList(0, limit)).isEqualTo(all.subList(0, limit));
        assertThat(first).hasSizeLessThan(all.size() / 2);
    }

    @Test
    void whatHasRoomIsReadOnce() {
        TimesSource source = new TimesSource();
        for (int host = 0; host < 100; host++) {
            source.points.put(host(host), new TreeSet<>(List.of(1L, 5L)));
        }
        assertThat(rows(merged(List.of(source), true, 1 << 20, ""))).hasSize(200);
        assertThat(source.givenByScan).containsExactly(200);
    }
}
