package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A scan gives the same rows in one piece and in parts, kept or looked at once. */
class PartsTest {
    private static final int SERIES = 100;

    /** Two files of several blocks a series, each series of another length, and a cache. */
    private static Fixture filled() throws IOException {
        Fixture fixture = new Fixture(9, new TestOptions().rowsPerBlock(150).build());
        for (int part = 0; part < 3; part++) {
            Rows.Builder rows = Rows.builder();
            for (int series = 0; series < SERIES; series++) {
                SeriesKey key = SeriesKey.of("m", Map.of("s", Integer.toString(series)));
                for (int row = 0; row < 300 + series % 7; row++) {
                    long time = part * 290L + row;
                    rows.add(
                            key,
                            time,
                            new Stamp(part + 1, 1, 1),
                            Map.of(
                                    "i", new FieldValue.IntegerValue(time * series),
                                    "f", new FieldValue.FloatValue(time / 7.0)));
                }
            }
            fixture.store(rows.build());
            if (part < 2) {
                fixture.shard.flush();
            }
        }
        return fixture;
    }

    private static ShardView.Scan scan(List<FieldRange> ranges) {
        return new ShardView.Scan(
                new SeriesPredicate.Every(),
                List.of("i", "f"),
                20,
                800,
                true,
                Long.MAX_VALUE,
                ranges);
    }

    private static void addTexts(SeriesColumns rows, List<String> out) {
        for (int row = 0; row < rows.size(); row++) {
            out.add(
                    rows.series()
                            + " "
                            + rows.times()[row]
                            + " "
                            + rows.columns()[0].value(row)
                            + " "
                            + rows.columns()[1].value(row));
        }
    }

    private static List<String> kept(ShardView view, List<FieldRange> ranges, int partsMax) {
        List<SeriesColumns> runs = new ArrayList<>();
        view.parts(scan(ranges), partsMax).forEach(part -> part.rows().forEachRemaining(runs::add));
        List<String> texts = new ArrayList<>();
        runs.forEach(run -> addTexts(run, texts));
        return texts;
    }

    private static List<String> passed(ShardView view) {
        List<String> texts = new ArrayList<>();
        RowSink sink =
                new RowSink() {
                    @Override
                    public boolean takes(SeriesSummary summary) {
                        return false;
                    }

                    @Override
                    public void take(SeriesColumns rows) {
                        addTexts(rows, texts);
                    }
                };
        view.parts(scan(List.of()), 3).forEach(part -> part.read(sink));
        return texts;
    }

    @Test
    void rowsAreTheSameHoweverTheyAreRead() throws IOException {
        Fixture fixture = filled();
        try (ShardView view = fixture.shard.view()) {
            List<String> whole = kept(view, List.of(), 1);
            assertThat(whole).hasSize(SERIES * 781).doesNotHaveDuplicates();
            assertThat(kept(view, List.of(), 3)).isEqualTo(whole);
            assertThat(passed(view)).isEqualTo(whole);
            List<FieldRange> everything = List.of(new FieldRange("i", -1, 1e9));
            assertThat(kept(view, everything, 3)).isEqualTo(whole);
        }
    }

    /**
     * Of some series a file has the order, others lie elsewhere: in a second file, in the cache.
     */
    @Test
    void seriesComeInTheOrderOfTheirKeysWhereverTheyLie() throws IOException {
        Fixture fixture = new Fixture(10, EngineOptions.small());
        Stamp stamp = new Stamp(1, 1, 1);
        for (int part = 0; part < 3; part++) {
            Rows.Builder rows = Rows.builder();
            for (int series = part; series < 90; series += 1 + 2 * part) {
                SeriesKey key = SeriesKey.of("m" + series % 2, Map.of("s", "v" + series));
                rows.add(key, part, stamp, Map.of("i", new FieldValue.IntegerValue(part)));
            }
            fixture.store(rows.build());
            if (part < 2) {
                fixture.shard.flush();
            }
        }
        try (ShardView view = fixture.shard.view()) {
            for (SeriesPredicate wanted :
                    List.of(
                            new SeriesPredicate.Every(),
                            new SeriesPredicate.MeasurementIs("m1"),
                            new SeriesPredicate.TagIs("s", "v7"))) {
                List<SeriesKey> keys = new ArrayList<>();
                view.scan(new ShardView.Scan(wanted, List.of("i"), 0, 9, true))
                        .forEachRemaining(run -> keys.add(run.series()));
                assertThat(keys.stream().distinct()).isSorted();
                assertThat(keys.stream().distinct()).containsExactlyElementsOf(view.series(wanted));
            }
        }
    }

    /** So many that they are not searched for one by one in files that hold a good part of them. */
    @Test
    void veryManySeriesAreReadFromAllTheirFiles() throws IOException {
        Fixture fixture = new Fixture(11, new TestOptions().seriesMap(1 << 20, 3_000).build());
        Map<SeriesKey, Long> sums = new TreeMap<>();
        int[] everyOf = {1, 3, 700, 2}; // the last stay in the cache
        for (int part = 0; part < everyOf.length; part++) {
            Rows.Builder rows = Rows.builder();
            for (int series = part; series < 12_000; series += everyOf[part]) {
                SeriesKey key =
                        SeriesKey.ofCanonical(
                                "m,half=" + series % 2 + ",s=" + series * 37 % 12_000);
                rows.add(
                        key,
                        part,
                        new Stamp(1, 1, 1),
                        Map.of("i", new FieldValue.IntegerValue(series + part)));
                sums.merge(key, (long) series + part, Long::sum);
            }
            fixture.store(rows.build());
            if (part < 3) {
                fixture.shard.flush();
            }
        }
        fixture.scheduler.runAll();
        try (ShardView view = fixture.shard.view()) {
            assertThat(sums(view, new SeriesPredicate.Every())).isEqualTo(sums);
            ShardView.Scan all =
                    new ShardView.Scan(new SeriesPredicate.Every(), List.of("i"), 0, 9, true);
            assertThat(view.parts(all, Integer.MAX_VALUE))
                    .as("short series share large parts")
                    .hasSizeBetween(16, 64);
            sums.keySet().removeIf(key -> key.tag("half").equals("0"));
            assertThat(sums(view, new SeriesPredicate.TagIs("half", "1"))).isEqualTo(sums);
        }
    }

    private static Map<SeriesKey, Long> sums(ShardView view, SeriesPredicate wanted) {
        Map<SeriesKey, Long> sums = new TreeMap<>();
        RowSink sink =
                new RowSink() {
                    @Override
                    public boolean takes(SeriesSummary summary) {
                        sums.merge(summary.series(), summary.columns()[0].sum(), Long::sum);
                        return true;
                    }

                    @Override
                    public void take(SeriesColumns rows) {
                        for (long value : rows.columns()[0].bits()) {
                            sums.merge(rows.series(), value, Long::sum);
                        }
                    }
                };
        ShardView.Scan scan = new ShardView.Scan(wanted, List.of("i"), 0, 9, true);
        view.parts(scan, 2).forEach(part -> part.read(sink));
        Map<SeriesKey, Long> rows = new TreeMap<>();
        view.scan(scan)
                .forEachRemaining(run ->
                        LongStream.of(run.columns()[0].bits())
                                .forEach(value -> rows.merge(run.series(), value, Long::sum)));
        assertThat(rows).isEqualTo(sums);
        return sums;
    }
}
