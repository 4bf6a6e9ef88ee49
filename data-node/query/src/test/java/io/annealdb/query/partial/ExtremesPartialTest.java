package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** top() and bottom() pick what a sort of all points would, however these come in. */
class ExtremesPartialTest {

    private static final ColumnRef POD = new ColumnRef("pod", null, true);
    private static final ColumnRef SERIES = new ColumnRef("s", null, true);
    private static final PickedRow BESIDE = new PickedRow(List.of(SERIES), 1, null);

    private record Point(long value, long time, String pod, String series) {}

    private final Random random = new Random(1);
    private final List<Point> all = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "top, 1, 0",
        "top, 7, 0",
        "bottom, 256, 0",
        "top, 257, 0",
        "bottom, 900, 0",
        "top, 3, 2",
        "bottom, 3, 50",
        "top, 257, 900",
        "bottom, 400, 900",
        "top, 5000, 900"
    })
    void thePointsAreThoseOfASort(String function, int wanted, int pods) {
        CallSpec.Aggregate call =
                new CallSpec.Aggregate(
                        function,
                        new ColumnRef("v", FieldType.INTEGER, false),
                        wanted,
                        pods == 0 ? List.of() : List.of(POD),
                        0);
        ExtremesPartial merged = new ExtremesPartial(call, BESIDE);
        for (int part = 0; part < 3; part++) {
            ExtremesPartial alone = new ExtremesPartial(call, BESIDE);
            for (int series = 0; series < 1_200; series++) {
                SeriesColumns run = run(Math.max(1, pods), 3 * series + part);
                alone.add(0, run, 0, 0, 2);
                alone.add(0, run, 0, 2, run.size());
            }
            merged.merge(20, part == 0 ? alone : sent(alone, call), 0);
        }

        assertThat(merged.bestHeld(20))
                .map(point -> point.value() + " " + point.time() + " " + point.beside()[0])
                .isEqualTo(sorted(function.equals("top"), wanted, pods > 0));
        merged.forgetHeld(20);
        assertThat(merged.valueBytes()).isZero();
    }

    /** Few values and times, so that many points are equal in both. */
    private SeriesColumns run(int pods, int number) {
        String pod = "p%03d".formatted(random.nextInt(pods));
        String series = "s%04d".formatted(number);
        long[] times = {1, 2, 3, 4, 5, 6};
        long[] values = random.longs(times.length, -200, 200).toArray();
        for (int row = 0; row < times.length; row++) {
            all.add(new Point(values[row], times[row], pod, series));
        }
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,pod=" + pod + ",s=" + series),
                times,
                new Column[] {new Column(FieldType.INTEGER, values, null, null)});
    }

    private static ExtremesPartial sent(ExtremesPartial partial, CallSpec.Aggregate call) {
        ByteWriter out = new ByteWriter(16);
        partial.send(0, out);
        ExtremesPartial received = new ExtremesPartial(call, BESIDE);
        received.receive(0, new ByteReader(out.array(), 0, out.size()));
        return received;
    }

    private List<String> sorted(boolean top, int wanted, boolean oneOfEachPod) {
        Set<String> met = new HashSet<>();
        return all.stream()
                .sorted(
                        Comparator.comparingLong((Point point) -> top ? -point.value : point.value)
                                .thenComparingLong(Point::time)
                                .thenComparing(Point::pod)
                                .thenComparing(Point::series))
                .filter(point -> !oneOfEachPod || met.add(point.pod))
                .limit(wanted)
                .map(point -> point.value + " " + point.time + " " + point.series)
                .toList();
    }
}
