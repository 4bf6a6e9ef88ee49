package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.TotalsFormat;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The results of very many groups, on their way from the node that has computed them. */
@Timeout(30)
class ServedTotalsTest {
    private static final int GROUPS = 20_000;

    private static final Aggregation LAST =
            new Aggregation(
                    List.of("pod"),
                    List.of(
                            new CallSpec.Aggregate(
                                    "last",
                                    new ColumnRef("v", FieldType.INTEGER, false),
                                    0,
                                    List.of(),
                                    0)),
                    new ReadTimes(Times.MIN, Times.MAX, TimeBuckets.NONE, true, 0));

    private final AtomicLong heldThere = new AtomicLong();
    private final CompletableFuture<Long> sent = new CompletableFuture<>();

    private GroupTotals computed() {
        GroupTotals totals = new GroupTotals(LAST, heldThere::addAndGet);
        long[] one = {1};
        for (int pod = 0; pod < GROUPS; pod++) {
            totals.take(
                    new SeriesColumns(
                            SeriesKey.ofCanonical("m,pod=pod-" + pod),
                            one,
                            new SeriesColumns.Column[] {
                                new SeriesColumns.Column(FieldType.INTEGER, one, null, null)
                            }));
        }
        long held = heldThere.get();
        return totals.whenClosed(() -> sent.complete(held));
    }

    private GroupTotals asked(Holding holding) throws IOException {
        try (ServedCalls served = new ServedCalls("ask", arguments -> computed())) {
            GroupTotals arrived =
                    served.peer()
                            .ask(
                                    new ShardId(7),
                                    new TotalsQuestion(new SeriesPredicate.Every(), LAST),
                                    false,
                                    holding);
            sent.join();
            return arrived;
        }
    }

    @Test
    void theyCountWhereTheyAreComputedUntilTheyAreSentAndWhereTheyArrive() throws Exception {
        AtomicLong heldHere = new AtomicLong();
        GroupTotals arrived = asked(heldHere::addAndGet);
        assertThat(sent.get()).isGreaterThan(100 * GROUPS);
        assertThat(heldThere).hasValue(0);
        assertThat(heldHere.get()).isGreaterThan(100 * GROUPS);
        arrived.close();
        assertThat(heldHere).hasValue(0);
    }

    @Test
    void aCallerOfAnEarlierReleaseGetsAFormatThatItReads() {
        TotalsRequest request =
                ReadMessages.encode(
                        new ShardId(7),
                        new TotalsQuestion(new SeriesPredicate.Every(), LAST),
                        false);

        assertThat(format(request.toBuilder())).isEqualTo(TotalsFormat.COUNTERS);
        assertThat(format(request.toBuilder().clearCounters())).isEqualTo(TotalsFormat.SPARSE);
        assertThat(format(request.toBuilder().clearCounters().clearSparse()))
                .isEqualTo(TotalsFormat.DENSE);
    }

    private static TotalsFormat format(TotalsRequest.Builder request) {
        return ReadMessages.decode(request.build()).what().format();
    }

    /** As the holding of a read does whose caller has gone. */
    private static GroupTotals cancelled(Runnable release) {
        Holding throwing =
                bytes -> {
                    throw new QueryException("query interrupted");
                };
        return new GroupTotals(LAST, throwing).whenClosed(release);
    }

    @Test
    void theReadOfACallerThatHasGoneIsReleased() {
        AtomicLong released = new AtomicLong();

        cancelled(released::incrementAndGet).close();

        assertThat(released).hasValue(1);
    }

    @Test
    void whoHasNoRoomForThemEndsAndThePeerLetsGo() throws Exception {
        QueryMemory little = new QueryMemory(50 * GROUPS, 0);
        assertThatThrownBy(() -> asked(little.enter()::take))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("GROUP BY fewer tags");
        sent.get(20, TimeUnit.SECONDS);
    }
}
