package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.repair.hop.ModelReplica.Held;
import io.annealdb.repair.hop.ModelReplica.Place;
import io.annealdb.repair.job.HopReport;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever the data, no question or answer is more than the other side takes. */
class MessageLimitsTest {
    private static final Held OLD = new Held(new Stamp(Stamp.hlcOf(1000, 0), 1, 1), "a");
    private static final Held NEW = new Held(new Stamp(Stamp.hlcOf(2000, 0), 1, 1), "b");

    private final ModelReplica source = new ModelReplica();
    private final ModelReplica target = new ModelReplica();
    private final LocalSuccessor successor = LocalSuccessor.of(target);

    private HopReport hop() throws IOException {
        return TestHops.source(source, successor).run();
    }

    private static Place place(SeriesKey series, long time, String field) {
        return new Place(series, time, new Shape.Column(field, FieldType.STRING));
    }

    @Test
    void namesOfOptionalFieldsCountInAnAnswer() throws IOException {
        Random random = new Random(1);
        for (int host = 0; host < 40; host++) {
            SeriesKey series = SeriesKey.of("m", Map.of("host", "h" + host));
            source.put(place(series, 7, "v"), NEW);
            for (int time = 0; time < 100; time++) {
                for (int field = 0; field < 4; field++) {
                    target.put(place(series, time, "f".repeat(500) + random.nextInt(100)), OLD);
                }
            }
        }

        assertThat(hop().pointsSent()).isEqualTo(40);
        assertThat(successor.largestAnswer).isLessThan(2 * HopSuccessor.ANSWER_BYTES);
    }

    /** As many as one cell has of twelve million series. */
    @Test
    @Tag("long")
    void aCellInWhichMoreSeriesDifferThanASketchHoldsIsListed() throws IOException {
        ItemHash hash = new ItemHash(ModelReplica.GRID.key());
        for (int pod = 0, found = 0; found < 190_000; pod++) {
            SeriesKey series = SeriesKey.ofCanonical("m,pod=" + pod);
            if (GridGeometry.bucket(hash.series(series)) == 0) {
                source.put(place(series, 7, "v"), found++ % 2 == 0 ? NEW : OLD);
                target.put(place(series, 7, "v"), OLD);
            }
        }

        assertThat(hop().pointsSent()).isEqualTo(95_000);
    }
}
