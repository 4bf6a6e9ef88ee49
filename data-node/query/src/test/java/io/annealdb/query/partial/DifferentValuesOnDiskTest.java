package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The different values of a bucket come out the same whether memory has room for them or not. */
class DifferentValuesOnDiskTest {
    private static final SeriesKey SERIES = SeriesKey.ofCanonical("m,h=a");
    private static final int SLOTS = 2;
    private static final FieldType[] TYPES = {
        FieldType.STRING, FieldType.INTEGER, FieldType.FLOAT, FieldType.BOOLEAN
    };

    @TempDir private Path folder;

    private static SeriesColumns run(Random random, FieldType type, int different) {
        int rows = 1 + random.nextInt(40);
        byte[][] texts = new byte[rows][];
        long[] bits = new long[rows];
        for (int row = 0; row < rows; row++) {
            int value = random.nextInt(different) - different / 2;
            texts[row] = ("é" + value).getBytes(StandardCharsets.UTF_8);
            bits[row] =
                    switch (type) {
                        case STRING -> row;
                        case FLOAT -> Double.doubleToLongBits(value / 7.0);
                        case BOOLEAN -> value & 1;
                        default -> value;
                    };
        }
        Column column = new Column(type, bits, null, type == FieldType.STRING ? texts : null);
        long[] times = random.longs(rows, 0, 500).toArray();
        return new SeriesColumns(SERIES, times, new Column[] {column});
    }

    @ParameterizedTest
    @ValueSource(strings = {"distinct", CallSpec.COUNT_DISTINCT, "mode"})
    void resultsAreThoseOfMemory(String function) {
        for (long seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            FieldType type = TYPES[random.nextInt(TYPES.length)];
            int different = 1 + random.nextInt(random.nextBoolean() ? 5 : 2_000);
            boolean ascending = random.nextBoolean();
            CallSpec.Aggregate call =
                    new CallSpec.Aggregate(
                            function, new ColumnRef("f", type, false), 0, List.of(), 0);
            PartialAggregate memory = PartialAggregate.of(call, PickedRow.NONE, ascending, true);
            PartialAggregate disk = PartialAggregate.of(call, PickedRow.NONE, ascending, true);
            try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
                for (int part = 0; part < 200; part++) {
                    SeriesColumns run = run(random, type, different);
                    int slot = random.nextInt(SLOTS);
                    memory.add(slot, run, 0, 0, run.size());
                    disk.add(slot, run, 0, 0, run.size());
                    if (disk.spillable(slot) > spill.bytesInMemory()) {
                        disk.spill(slot, spill);
                        assertThat(disk.spillable(slot)).isZero();
                    }
                }
                PartialAggregate moved = moved(disk, call, ascending, spill);
                for (int slot = 0; slot <= SLOTS; slot++) {
                    assertThat(moved.results(slot))
                            .as("%s of %s, seed %d", function, type, seed)
                            .isEqualTo(memory.results(slot));
                }
            }
        }
        assertThat(folder).isEmptyDirectory();
    }

    /** The same after all slots were saved, loaded, and merged into a state without rows. */
    private static PartialAggregate moved(
            PartialAggregate from, CallSpec.Aggregate call, boolean ascending, Spill spill) {
        PartialAggregate loaded = PartialAggregate.of(call, PickedRow.NONE, ascending, true);
        PartialAggregate merged = PartialAggregate.of(call, PickedRow.NONE, ascending, true);
        for (int slot = 0; slot < SLOTS; slot++) {
            ByteWriter out = new ByteWriter(64);
            from.save(slot, out);
            loaded.load(slot, new ByteReader(out.toBytes(), 0, out.size()), spill);
            merged.merge(slot, loaded, slot);
        }
        return merged;
    }
}
