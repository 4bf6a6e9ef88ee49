package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.partial.SortedPoints.Finish;
import io.annealdb.query.plan.ColumnRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Results are the same whether values are in memory or most of them on disk. */
class NumbersOnDiskTest {
    private static final int SLOTS = 3;

    private static final PickedRow HOST =
            new PickedRow(List.of(new ColumnRef("h", null, true)), 1, null);

    @TempDir private Path folder;

    private static SeriesColumns run(Random random, FieldType type, int different) {
        int rows = random.nextInt(400);
        long[] times = random.longs(rows, 0, 1_000).sorted().toArray();
        long[] bits = new long[rows];
        long middle = type == FieldType.INTEGER && different % 2 == 1 ? Long.MAX_VALUE : 0;
        for (int row = 0; row < rows; row++) {
            long value = middle + random.nextInt(different) - different / 2;
            bits[row] = type == FieldType.FLOAT ? Double.doubleToLongBits(value / 7.0) : value;
        }
        SeriesKey series = SeriesKey.ofCanonical("m,h=" + random.nextInt(5));
        return new SeriesColumns(series, times, new Column[] {new Column(type, bits, null, null)});
    }

    @ParameterizedTest
    @EnumSource(Finish.class)
    void resultsAreThoseOfMemory(Finish finish) throws IOException {
        for (long seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            FieldType type = random.nextBoolean() ? FieldType.FLOAT : FieldType.INTEGER;
            int different = 1 + random.nextInt(random.nextBoolean() ? 5 : 100_000);
            double rank = random.nextInt(101);
            boolean ascending = random.nextBoolean();
            PickedRow beside = finish == Finish.PERCENTILE ? HOST : PickedRow.NONE;
            PartialAggregate memory = finish.partial(type, rank, beside, ascending);
            PartialAggregate disk = finish.partial(type, rank, beside, ascending);
            try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
                for (int part = 0; part < 12; part++) {
                    SeriesColumns run = run(random, type, different);
                    int slot = random.nextInt(SLOTS);
                    memory.add(slot, run, 0, 0, run.size());
                    disk.add(slot, run, 0, 0, run.size());
                    if (disk.spillable(slot) > spill.bytesInMemory()) {
                        disk.spill(slot, spill);
                        assertThat(disk.spillable(slot)).isZero();
                    }
                }
                assertThat(Files.list(folder)).isEmpty();
                for (int slot = 0; slot <= SLOTS; slot++) {
                    assertThat(disk.results(slot))
                            .as("%s of %s, seed %d", finish, type, seed)
                            .usingRecursiveComparison()
                            .isEqualTo(memory.results(slot));
                }
            }
        }
    }
}
