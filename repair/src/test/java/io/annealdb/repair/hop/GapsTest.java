package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.ring.Hop;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class GapsTest {
    private static final int SERIES = 100;
    private static final int WINDOWS = 30;

    /** Each series has a point of two fields in these windows. */
    private static ModelReplica withWindows(IntPredicate held) {
        ModelReplica copy = new ModelReplica();
        for (int window = 0; window < WINDOWS; window++) {
            for (int series = 0; series < SERIES && held.test(window); series++) {
                for (String field : List.of("a", "b")) {
                    copy.put(
                            new ModelReplica.Place(
                                    RandomReplicas.series(series),
                                    ModelReplica.GRID.windowLast(window),
                                    new Shape.Column(field, FieldType.STRING)),
                            new ModelReplica.Held(ModelReplica.stamp(1 + window, 1), "v"));
                }
            }
        }
        return copy;
    }

    private static HopSource source(ModelReplica from, LocalSuccessor to, long orderedPointsMax) {
        return new HopSource(
                new Hop(new NodeId(1), new NodeId(2)),
                from,
                to,
                Throttle.NONE,
                InstantSource.fixed(Instant.EPOCH),
                HopMonitor.SILENT,
                SliceExchange.Thresholds.DEFAULT,
                orderedPointsMax);
    }

    /** How often the sender has gone on to another series. */
    private static int turns(ModelReplica from, ModelReplica to, long orderedPointsMax)
            throws IOException {
        LocalSuccessor successor = LocalSuccessor.of(to);
        long missing = (from.visible().size() - to.visible().size()) / 2;

        assertThat(source(from, successor, orderedPointsMax).run().pointsSent()).isEqualTo(missing);
        assertThat(to.visible()).isEqualTo(from.visible());

        int turns = 0;
        SeriesKey last = null;
        for (Rows rows : successor.pushed) {
            for (int row = 0; row < rows.size(); row++) {
                turns += rows.series(row).equals(last) ? 0 : 1;
                last = rows.series(row);
            }
        }
        return turns;
    }

    @Test
    void aSeriesIsSentOnceForEachOutage() throws IOException {
        ModelReplica lagging = withWindows(window -> window < 3 || window == 20);

        assertThat(turns(withWindows(_ -> true), lagging, 0)).isEqualTo(2 * SERIES);
    }

    @Test
    void windowsThatAreEmptyOnBothDoNotEndAGap() throws IOException {
        ModelReplica daily = withWindows(window -> window % 9 == 0);

        assertThat(turns(daily, withWindows(window -> window == 0), 0)).isEqualTo(SERIES);
    }

    @Test
    void asManyPointsAsAPreviewPlaysAreSentWindowByWindow() throws IOException {
        ModelReplica whole = withWindows(_ -> true);
        IntPredicate held = window -> window >= 10;

        assertThat(turns(whole, withWindows(held), 10 * SERIES)).isEqualTo(10 * SERIES);
        assertThat(turns(whole, withWindows(held), 10 * SERIES - 1)).isEqualTo(SERIES);
    }

    @Test
    void aDryRunCountsWhatIsLeftOnceTheListenerHasEnough() throws IOException {
        List<DifferenceListener.DifferingValue> listed = new ArrayList<>();
        DifferenceListener listener =
                new DifferenceListener() {
                    @Override
                    public void differs(DifferingValue value) {
                        listed.add(value);
                    }

                    @Override
                    public boolean wantsValues() {
                        return listed.size() < 25;
                    }
                };
        LocalSuccessor lagging = LocalSuccessor.of(withWindows(window -> window >= 10));

        var found = source(withWindows(_ -> true), lagging, 0).dryRun(listener).difference();

        assertThat(listed).hasSize(25);
        assertThat(found.missingPoints()).isEqualTo(10 * SERIES);
        assertThat(found.missingValues()).isEqualTo(2 * 10 * SERIES);
    }

    @Test
    void aLongPassSeesThatItIsCancelled() {
        var pair =
                new RegularReplica.Collector(20_000, 1, false)
                        .lacking(PointSet.block(0, 20_000, 0, 1));
        LocalSuccessor empty = new LocalSuccessor(pair.successor(), rows -> {}, () -> {});
        HopMonitor afterTheLastQuestion =
                new HopMonitor() {
                    @Override
                    public void report(HopReport report) {}

                    @Override
                    public boolean cancelled() {
                        return empty.roundTrips == 2; // of roots and of cells
                    }
                };
        HopSource source =
                new HopSource(
                        new Hop(new NodeId(1), new NodeId(2)),
                        pair.source(),
                        empty,
                        Throttle.NONE,
                        InstantSource.fixed(Instant.EPOCH),
                        afterTheLastQuestion);

        assertThatThrownBy(() -> source.dryRun(DifferenceListener.NONE))
                .isInstanceOf(HopMeter.HopCancelledException.class)
                .hasStackTraceContaining(Gaps.class.getName());
    }

    @Test
    void theOrderChangesNothingThatRandomReplicasEndWith() throws IOException {
        for (long seed = 0; seed < 40; seed++) {
            assertThat(outcome(seed, 0)).as("seed %d", seed).isEqualTo(outcome(seed, 1 << 20));
        }
    }

    private static List<Object> outcome(long seed, long orderedPointsMax) throws IOException {
        List<ModelReplica> replicas = RandomReplicas.of(seed, 2);
        ModelReplica lagging = replicas.get(1);
        long from = ModelReplica.GRID.windowLast((int) seed % 8);
        long to = ModelReplica.GRID.windowLast((int) seed + 8);
        List.copyOf(lagging.visible().keySet()).stream()
                .filter(place -> from < place.time() && place.time() <= to)
                .forEach(lagging::remove);
        var report = source(replicas.get(0), LocalSuccessor.of(lagging), orderedPointsMax).run();
        return List.of(report.found(), report.valuesSent(), lagging.visible());
    }
}
