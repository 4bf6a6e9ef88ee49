package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.repair.job.HopReport;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hops between real nodes over a shard that is deep enough for slices. */
@Tag("long")
class OutageRepairTest {
    private static final int HOSTS = 40;
    private static final int FIELDS = 100;
    private static final Shape SHAPE =
            new Shape(
                    IntStream.range(0, FIELDS)
                            .mapToObj(field -> new Shape.Column("f" + field, FieldType.INTEGER))
                            .sorted()
                            .toList());

    @TempDir Path root;

    private static void store(TwoOwners owners, int from, int to, int... nodes) {
        Rows.Builder rows = Rows.builder();
        int shape = rows.shape(SHAPE);
        for (int tick = from; tick < to; tick++) {
            for (int host = 0; host < HOSTS; host++) {
                rows.row(
                        rows.series(SeriesKey.ofCanonical("m,host=" + host)),
                        owners.from() + tick * 10_000_000_000L,
                        shape,
                        rows.stamp(new Stamp(Stamp.hlcOf(1_700_000_000_000L + tick, host), 1, 1)));
                for (int field = 0; field < FIELDS; field++) {
                    rows.value(tick + field);
                }
            }
        }
        for (int node : nodes) {
            owners.store(node, rows.build());
        }
    }

    @Test
    void twoShortOutagesAreRepairedExactly() throws Exception {
        try (TwoOwners owners = TwoOwners.start(root)) {
            store(owners, 0, 40, 1, 2);
            store(owners, 40, 46, 1);
            store(owners, 46, 199, 1, 2);
            store(owners, 199, 200, 1);
            HopReport report = owners.hop();
            assertThat(report.pointsSent()).isEqualTo(7 * HOSTS);
            assertThat(owners.equal()).isTrue();
        }
    }
}
