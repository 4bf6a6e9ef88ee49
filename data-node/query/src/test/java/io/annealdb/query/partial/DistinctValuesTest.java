package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DistinctValuesTest {
    private static final SeriesKey SERIES = SeriesKey.ofCanonical("m");

    private final Random random = new Random(1);
    private final DistinctValues values = new DistinctValues(FieldType.INTEGER, true, true);
    private final Map<Long, DistinctValue> expected = new TreeMap<>();

    private void add(int rows, int different) {
        for (int row = 0; row < rows; row++) {
            long number = random.nextInt(different) * 0x9E3779B97F4A7C15L;
            long time = random.nextInt(1_000);
            SeriesColumns.Column column =
                    new SeriesColumns.Column(FieldType.INTEGER, new long[] {number}, null, null);
            values.add(
                    0,
                    new SeriesColumns(
                            SERIES, new long[] {time}, new SeriesColumns.Column[] {column}),
                    column,
                    0,
                    1);
            expected.merge(number, DistinctValue.once(number, time), (a, b) -> a.and(b, true));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 3_000, 1_000_000})
    void countedAndListedNumbersReachAnotherNode(int different) {
        add(10_000, different);
        ByteWriter out = new ByteWriter(64);
        values.send(0, out);
        DistinctValues received = new DistinctValues(FieldType.INTEGER, true, true);
        received.load(3, new ByteReader(out.toBytes(), 0, out.size()), Spill.NONE);

        assertThat(ImmutableList.copyOf(received.byValue(3)))
                .isEqualTo(List.copyOf(expected.values()));
    }

    @Test
    void listsThatThreadsSpillAtOnceKeepTheirTimes(@TempDir Path folder) {
        try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
            IntStream.range(0, 4).parallel().forEach(part -> spillAndRead(spill));
        }
    }

    private static void spillAndRead(Spill spill) {
        HeldPoints points = new HeldPoints();
        for (int number = 1; number < 2_000; number++) {
            points.add(number, -number, null);
            points.spillTo(spill);
        }
        points.forEach((numbers, times, count) -> assertThat(times[0]).isEqualTo(-numbers[0]));
    }

    @Test
    void numbersThatRepeatAreHeldOnceAlsoAfterManyThatDidNot() {
        add(5_000, Integer.MAX_VALUE);
        add(50_000, 2_000);
        long entryBytes = new DistinctTable(FieldType.INTEGER, true, true).entryBytes();

        assertThat(values.heapBytes()).isEqualTo(entryBytes * expected.size());
        assertThat(values.count(0)).isEqualTo(expected.size());
    }
}
