package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.ast.Source;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SelectIntoTest {
    private final List<Rows> written = new ArrayList<>();
    private WriteOutcome outcome = new WriteOutcome.Written(List.of(), 0);
    private Executor helpers = Runnable::run;

    private long into(String target, ResultSeries series) {
        SelectInto into =
                new SelectInto(
                        (database, policy, batch, level) -> {
                            written.add(batch);
                            return outcome;
                        },
                        helpers);
        QueryResult answer =
                into.write(
                        QueryResult.of(List.of(series)),
                        new Source.Measurement(null, null, target, null),
                        new QueryContext(
                                "db",
                                null,
                                0,
                                QueryLimits.NONE,
                                () -> false,
                                QueryMemory.ofHeap().enter(),
                                note -> {}));
        return (Long) answer.next().rows().next()[1];
    }

    private long copy(int rows, LongFunction<String> text) {
        Iterator<Object[]> each =
                LongStream.range(0, rows)
                        .mapToObj(time -> new Object[] {time, text.apply(time)})
                        .iterator();
        return into("copy", new ResultSeries("logs", Map.of(), List.of("time", "msg"), true, each));
    }

    /** As line protocol without escapes. */
    private List<String> points() {
        List<String> points = new ArrayList<>();
        for (Rows batch : written) {
            for (int row = 0; row < batch.size(); row++) {
                List<String> fields = new ArrayList<>();
                for (int field = 0; field < batch.shape(row).size(); field++) {
                    long bits = batch.bits(row, field);
                    Object value =
                            switch (batch.shape(row).type(field)) {
                                case FLOAT -> Double.longBitsToDouble(bits);
                                case BOOLEAN -> bits != 0;
                                case STRING -> new String(batch.text(bits), StandardCharsets.UTF_8);
                                default -> bits + "i";
                            };
                    fields.add(batch.shape(row).name(field) + "=" + value);
                }
                points.add(
                        batch.series(row) + " " + String.join(",", fields) + " " + batch.time(row));
            }
        }
        return points;
    }

    @Test
    void longTextsAreWrittenInBatchesThatFitIntoMemory() {
        String text = "x".repeat(8_000);
        assertThat(copy(10_000, time -> text)).isEqualTo(10_000);
        assertThat(written).hasSizeGreaterThan(10);
        assertThat(written).allMatch(batch -> batch.heapBytes() < 5 << 20);
        assertThat(written.stream().mapToInt(Rows::size).sum()).isEqualTo(10_000);
    }

    @Test
    void batchesAreWrittenInOrderAndOnceHoweverLateHelpersCome() {
        List<Runnable> late = new ArrayList<>();
        helpers = late::add;
        assertThat(copy(25_000, time -> "x")).isEqualTo(25_000);
        late.forEach(Runnable::run);
        assertThat(written)
                .extracting(batch -> batch.time(0))
                .containsExactly(0L, 10_000L, 20_000L);
    }

    @Test
    void aReadThatFailsLeavesNoWriteUnderWay() {
        helpers = never -> {};
        LongFunction<String> failing =
                time -> {
                    if (time == 15_000) {
                        throw new QueryException("query killed");
                    }
                    return "x";
                };
        assertThatThrownBy(() -> copy(20_000, failing)).hasMessage("query killed");
        assertThat(written).extracting(Rows::size).containsExactly(10_000);
    }

    @Test
    void nothingIsWrittenAfterAWriteThatHasFailed() {
        outcome = new WriteOutcome.NotEnoughOwners("no owner answered");
        assertThatThrownBy(() -> copy(35_000, time -> "x")).hasMessage("no owner answered");
        assertThat(written).hasSize(1);
    }

    @Test
    void ofColumnsWithOneNameTheLastValueCounts() {
        List<Object[]> rows =
                List.of(
                        new Object[] {1L, 1L, true, 2.5, 9L},
                        new Object[] {2L, 3L, null, null, 9L},
                        new Object[] {3L, null, null, null, 9L},
                        new Object[] {4L, "s", false, null, null});
        List<String> columns = List.of("time", "b", "a", "b", "time");
        into("", new ResultSeries("m", Map.of("h", "x"), columns, true, rows.iterator()));
        assertThat(points())
                .containsExactly("m,h=x a=true,b=2.5 1", "m,h=x b=3i 2", "m,h=x a=false,b=s 4");
    }

    @Test
    void rowsInBlocksBecomePointsWithTheTagsOfTheirGroup() {
        StoredColumns columns =
                new StoredColumns(
                        new String[] {null, "host", null, null, null},
                        null,
                        new int[] {2, 0, -1, 1},
                        new FieldType[] {
                            FieldType.STRING, FieldType.FLOAT, null, FieldType.INTEGER
                        });
        long half = Double.doubleToRawLongBits(0.5);
        long infinite = Double.doubleToRawLongBits(Double.POSITIVE_INFINITY);
        byte[][][] texts = {null, null, {{'x'}, {'y'}}};
        StoredRun tagged =
                new StoredRun(
                        0,
                        SeriesKey.of("a,b", Map.of("host", "h 1", "zone", "z")),
                        columns,
                        new long[] {1, 3},
                        new long[] {half, 7, 1, infinite, 8, 0},
                        null,
                        texts);
        StoredRun untagged =
                new StoredRun(
                        1,
                        SeriesKey.of("a,b", Map.of("zone", "z")),
                        columns,
                        new long[] {2, 4},
                        new long[] {0, 9, 0, 0, 0, 0},
                        new boolean[] {false, true, false, false, false, false},
                        texts);
        StoredRows rows =
                new Blocks(
                        untagged.series(),
                        IntStream.range(0, 2)
                                .mapToObj(row ->
                                        new RowBlock(
                                                2,
                                                new StoredRun[] {tagged, untagged},
                                                new int[] {row, row}))
                                .iterator());
        List<String> names = List.of("time", "s", "host", "f", "none", "i");

        into("c d", new ResultSeries("a,b", Map.of("zone", "z"), names, true, rows));

        assertThat(points())
                .containsExactly(
                        "c\\ d,zone=z f=0.5,host=h 1,i=7i,s=y 1",
                        "c\\ d,zone=z i=9i 2",
                        "c\\ d,zone=z host=h 1,i=8i,s=x 3");
    }

    private record Blocks(SeriesKey series, Iterator<RowBlock> blocks) implements StoredRows {
        @Override
        public boolean hasNext() {
            return blocks.hasNext();
        }

        @Override
        public RowBlock nextBlock(int rowsMax) {
            return blocks.next();
        }

        @Override
        public Object[] next() {
            throw new AssertionError("an object for each value");
        }
    }
}
