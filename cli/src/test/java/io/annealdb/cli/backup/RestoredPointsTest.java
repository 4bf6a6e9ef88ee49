package io.annealdb.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import io.annealdb.transfer.lines.MemoryTally;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredPointsTest {
    private static final int BATCH_BYTES = 2_000;

    /** Not in the order of a shape. */
    private static final List<String> FIELDS = List.of("text", "f 1", "i", "b");

    private static final List<FieldType> TYPES =
            List.of(FieldType.STRING, FieldType.FLOAT, FieldType.INTEGER, FieldType.BOOLEAN);

    private record Place(SeriesKey series, long time, String field) {}

    private final Random random = new Random(1);
    private final MemoryTally tally = new MemoryTally();
    private final Map<Place, FieldValue> received = new HashMap<>();
    private final List<Rows> asRows = new ArrayList<>();
    private long valuesAsLines;

    private final PointSink sink =
            new PointSink() {
                @Override
                public void take(String database, String policy, Rows rows) {
                    asRows.add(rows);
                    receive(rows);
                }

                @Override
                public void take(String database, String policy, LineBuffer lines) {
                    valuesAsLines += lines.values();
                    receive(
                            LineProtocol.parse(
                                            lines.toBytes(), lines.size(), Precision.NANOSECOND, 0)
                                    .rows());
                }
            };

    private void receive(Rows rows) {
        for (int row = 0; row < rows.size(); row++) {
            for (int column = 0; column < rows.shape(row).size(); column++) {
                Place place =
                        new Place(rows.series(row), rows.time(row), rows.shape(row).name(column));
                assertThat(received.put(place, rows.value(row, column))).isNull();
            }
        }
    }

    /** Seven rows a day, around 1970. */
    private SeriesColumns run(String host, int size, boolean optional) {
        long[] times = LongStream.range(-9, size - 9).map(row -> row * Tally.DAY / 7).toArray();
        SeriesColumns.Column[] columns = new SeriesColumns.Column[FIELDS.size()];
        for (int field = 0; field < columns.length; field++) {
            columns[field] =
                    field > 0 && random.nextInt(4) == 0
                            ? SeriesColumns.Column.MISSING
                            : column(TYPES.get(field), size, optional && field > 0);
        }
        return new SeriesColumns(
                SeriesKey.of("m", new TreeMap<>(Map.of("host", host))), times, columns);
    }

    private SeriesColumns.Column column(FieldType type, int size, boolean optional) {
        long[] bits =
                random.longs(size, 0, 2)
                        .map(bit ->
                                type == FieldType.FLOAT ? Double.doubleToLongBits(bit + 0.5) : bit)
                        .toArray();
        boolean[] present = new boolean[size];
        for (int row = 0; row < size; row++) {
            present[row] = !optional || row % 3 != type.ordinal() % 3;
        }
        byte[][] texts = {"a \"b\"".getBytes(UTF_8), "ü\n".getBytes(UTF_8)};
        return new SeriesColumns.Column(
                type,
                bits,
                optional || random.nextBoolean() ? present : null,
                type == FieldType.STRING ? texts : null);
    }

    private void restore(boolean prefersLines, List<SeriesColumns> runs) throws IOException {
        RestoredPoints points =
                new RestoredPoints("db", "", sink, tally, BATCH_BYTES, prefersLines);
        points.add("m", FIELDS, runs.iterator());
        points.finish();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachValueArrivesOnceAndIsCountedOnItsDay(boolean prefersLines) throws IOException {
        List<SeriesColumns> runs =
                IntStream.range(0, 100)
                        .mapToObj(i ->
                                run(
                                        i % 5 == 0 ? "no\nline" + i : "h" + i,
                                        1 + random.nextInt(40),
                                        random.nextBoolean()))
                        .toList();
        Map<Place, FieldValue> values = new HashMap<>();
        Map<Long, Long> byDay = new TreeMap<>();
        for (SeriesColumns run : runs) {
            for (int row = 0; row < run.size(); row++) {
                for (int field = 0; field < FIELDS.size(); field++) {
                    if (run.columns()[field].has(row)) {
                        values.put(
                                new Place(run.series(), run.times()[row], FIELDS.get(field)),
                                run.columns()[field].value(row));
                        byDay.merge(Math.floorDiv(run.times()[row], Tally.DAY), 1L, Long::sum);
                    }
                }
            }
        }

        restore(prefersLines, runs);

        assertThat(received).isEqualTo(values);
        Map<Long, Long> counted = new TreeMap<>();
        tally.sorted()
                .forEach(each -> each.days().forEach((day, sum) -> counted.put(day, sum.values())));
        assertThat(counted).isEqualTo(byDay);
    }

    @Test
    void aLongRunGoesAsRowsInBatchesOfBoundedSize() throws IOException {
        restore(false, List.of(run("a", 1_000, false)));

        assertThat(valuesAsLines).isZero();
        assertThat(asRows)
                .hasSizeGreaterThan(10)
                .allMatch(rows -> rows.heapBytes() < BATCH_BYTES + 200);
    }

    @Test
    void underARateItGoesAsLines() throws IOException {
        restore(true, List.of(run("a", 1_000, false)));

        assertThat(asRows).isEmpty();
        assertThat(valuesAsLines)
                .isEqualTo(tally.sorted().mapToLong(Tally.Measurement::values).sum())
                .isPositive();
    }
}
