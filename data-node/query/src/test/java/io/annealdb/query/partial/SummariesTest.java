package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls that keep values or points take some blocks by their statistics, with the same result. */
class SummariesTest {
    private static final int BLOCKS = 400;

    @ParameterizedTest
    @CsvSource({
        "top,",
        "bottom,",
        "top, h",
        "bottom, h",
        "median,",
        "percentile,",
        "mode,",
        "distinct,"
    })
    void theResultIsThatOfTheRows(String function, String tag) {
        List<ColumnRef> per = tag == null ? List.of() : List.of(new ColumnRef(tag, null, true));
        CallSpec.Aggregate call =
                new CallSpec.Aggregate(
                        function, new ColumnRef("f", FieldType.INTEGER, false), 3, per, 0);
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            PartialAggregate ofRows =
                    PartialAggregate.of(call, PickedRow.NONE, seed % 2 == 0, false);
            PartialAggregate mixed =
                    PartialAggregate.of(call, PickedRow.NONE, seed % 2 == 0, false);
            int range = 2 + random.nextInt(300);
            int accepted = 0;
            for (int block = 0; block < BLOCKS; block++) {
                SeriesColumns run = block(random, range);
                SeriesSummary summary = summary(run);
                ofRows.add(0, run, 0, 0, run.size());
                if (mixed.accepts(0, summary, summary.columns()[0], false)) {
                    mixed.add(0, summary, summary.columns()[0]);
                    accepted++;
                } else {
                    mixed.add(0, run, 0, 0, run.size());
                }
            }

            assertThat(mixed.results(0)).as("seed %d", seed).isEqualTo(ofRows.results(0));
            assertThat(accepted).as("seed %d", seed).isGreaterThan(BLOCKS / 4);
        }
    }

    /** Half of them are constant. */
    private static SeriesColumns block(Random random, int range) {
        int rows = 1 + random.nextInt(6);
        long least = random.nextInt(range);
        long[] values = random.longs(rows, least, least + 1 + random.nextInt(2)).toArray();
        long start = random.nextInt(50);
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,h=" + random.nextInt(60)),
                LongStream.range(start, start + rows).toArray(),
                new SeriesColumns.Column[] {
                    new SeriesColumns.Column(FieldType.INTEGER, values, null, null)
                });
    }

    private static SeriesSummary summary(SeriesColumns run) {
        long[] values = run.columns()[0].bits();
        int last = run.size() - 1;
        SeriesSummary.Column column =
                new SeriesSummary.Column(
                        FieldType.INTEGER,
                        Longs.min(values),
                        Longs.max(values),
                        LongStream.of(values).sum(),
                        values[0],
                        values[last]);
        return new SeriesSummary(
                run.series(),
                run.times()[0],
                run.times()[last],
                run.size(),
                new int[] {0},
                new SeriesSummary.Column[] {column},
                false);
    }
}
