package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.MissingCopyException;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.NameQuestion;
import io.grpc.Context;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverShardSourceTest {
    private static final ShardId SHARD = new ShardId(7);
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();
    private static final ShardContent.Scan FIRST_TIMES =
            new ShardContent.Scan(EVERY, List.of("v"), 0, 9, true);

    private final FakeCopy first = copy(1);
    private final FakeCopy second = copy(2);
    private final FakeCopy third = copy(3);
    private final Map<NodeId, FakeCopy> copies =
            Map.of(first.node, first, second.node, second, third.node, third);
    private final PeerHealth health = new PeerHealth(new MetricRegistry());
    private final MetricRegistry metrics = new MetricRegistry();
    private final CompletableFuture<Void> probe = new CompletableFuture<>();
    private final ReadWatchdog watchdog =
            new ReadWatchdog(node -> 0, health, node -> probe, metrics);
    private final OwnerChoice choice =
            new OwnerChoice(
                    new NodeId(9),
                    health,
                    watchdog,
                    () -> false,
                    shard -> false,
                    (shard, owner) -> false);
    private int waited;

    private static FakeCopy copy(int node) {
        FakeCopy copy = new FakeCopy(node);
        for (String series : List.of("m,h=a", "m,h=b", "n")) {
            for (long time = 0; time < 10; time++) {
                copy.point(series, time, time);
            }
        }
        return copy;
    }

    private static ShardReadings readings(boolean requireComplete) {
        return new ShardReadings(
                new QueryRequest("db", "", ReadMode.CLUSTER, requireComplete),
                new QueryRegistry(
                                new NodeId(1),
                                QuerySettings.UNBOUNDED,
                                InstantSource.system(),
                                new MetricRegistry())
                        .begin(() -> "", "db"),
                text -> text);
    }

    private FailoverShardSource source(ShardReadings readings) {
        return new FailoverShardSource(
                SHARD,
                TimeRange.ALL,
                List.of(first.node, second.node, third.node),
                Optional::empty,
                copies::get,
                readings,
                choice.callsOf(readings.query()),
                Runnable::run);
    }

    /** With an owner that has answered. */
    private static FailoverShardSource settled(FailoverShardSource source) {
        source.ask(new ColumnQuestion.Fields(""));
        return source;
    }

    /** Every row as {@code series@time}. */
    private static List<String> rows(Iterator<SeriesColumns> runs) {
        List<String> rows = new ArrayList<>();
        while (runs.hasNext()) {
            SeriesColumns run = runs.next();
            for (int row = 0; row < run.size(); row++) {
                assertThat(Double.longBitsToDouble(run.columns()[0].bits()[row]))
                        .isEqualTo(run.times()[row]);
                rows.add(run.series() + "@" + run.times()[row]);
            }
        }
        return rows;
    }

    private List<String> allRows(boolean ascending) {
        return rows(
                source(readings(false))
                        .scan(
                                new ShardContent.Scan(
                                        EVERY, List.of("v"), 0, Long.MAX_VALUE, ascending)));
    }

    @Test
    void aWholeOwnerIsReadAloneAndNothingIsNoted() {
        ShardReadings readings = readings(true);
        FailoverShardSource source = settled(source(readings));
        assertThat(source.series(EVERY)).hasSize(3);
        assertThat(source.ask(new NameQuestion.Measurements(EVERY))).containsExactly("m", "n");
        assertThat(readings.incomplete()).isEmpty();
        assertThat(second.calls + third.calls).isZero();
    }

    @Test
    void anOwnerThatIsNotWholeIsPassedOver() {
        first.trouble = "shard 7 is missing";
        second.unreachable = true;
        ShardReadings readings = readings(true);
        FailoverShardSource source = settled(source(readings));
        assertThat(source.owner()).isEqualTo(third.node);
        assertThat(readings.incomplete()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whenAnOwnerDiesInMidScanNoRowIsLostOrDoubled(boolean ascending) {
        List<String> expected = allRows(ascending);
        assertThat(expected).hasSize(30);
        for (int runs = 0; runs <= 12; runs++) {
            for (int otherRuns = 0; otherRuns <= 12; otherRuns++) {
                first.unreachable = false;
                second.unreachable = false;
                first.diesAfterRuns = runs;
                second.diesAfterRuns = otherRuns;
                second.runRows = 1 + otherRuns % 5;
                assertThat(allRows(ascending))
                        .as("owners die after %d and %d runs", runs, otherRuns)
                        .isEqualTo(expected);
                assertThat(first.openScans + second.openScans + third.openScans).isZero();
            }
        }
    }

    @Test
    void ifNoOwnerIsWholeOneIsReadAsItIsAndThatIsNoted() {
        first.trouble = "shard 7 is missing";
        second.unreachable = true;
        third.trouble = "shard 7 is damaged";
        ShardReadings readings = readings(false);
        FailoverShardSource source = settled(source(readings));
        assertThat(source.owner()).isEqualTo(first.node);
        assertThat(source.series(EVERY)).hasSize(3);
        assertThat(readings.incomplete())
                .containsExactly(
                        Map.entry(
                                SHARD,
                                "cannot be read whole: shard 7 is damaged; read as it is on node"
                                        + " 1"));
    }

    @Test
    void aCopyThatIsDamagedIsReadRatherThanOneThatIsLost() {
        first.trouble = new MissingCopyException("shard 7 is not whole").getMessage();
        second.unreachable = true;
        third.trouble = "shard 7 is damaged";
        assertThat(settled(source(readings(false))).owner()).isEqualTo(third.node);
    }

    @Test
    void aShardWithoutALiveOwnerIsLeftOutAndNoted() {
        copies.values().forEach(copy -> copy.unreachable = true);
        ShardReadings readings = readings(false);
        FailoverShardSource source = settled(source(readings));
        assertThat(source.series(EVERY)).isEmpty();
        assertThat(rows(source.scan(FIRST_TIMES))).isEmpty();
        assertThat(readings.incomplete().get(SHARD))
                .isEqualTo("cannot be read whole: node 3: nobody listens; left out");
        assertThat(first.calls).as("a node that does not answer is asked once").isEqualTo(1);
    }

    @Test
    void aShardWithoutOwnersIsLeftOutAndNoted() {
        ShardReadings readings = readings(false);
        FailoverShardSource source =
                settled(
                        new FailoverShardSource(
                                SHARD,
                                TimeRange.ALL,
                                List.of(),
                                Optional::empty,
                                copies::get,
                                readings,
                                choice.callsOf(readings.query()),
                                Runnable::run));
        assertThat(source.series(EVERY)).isEmpty();
        assertThat(readings.incomplete())
                .containsEntry(SHARD, "no owner answers queries; left out");
    }

    @Test
    void ownersOfOldAreFollowedByThoseOfNow() {
        first.ownsNothing = true;
        second.unreachable = true;
        ShardReadings readings = readings(true);
        FailoverShardSource source =
                settled(
                        new FailoverShardSource(
                                SHARD,
                                TimeRange.ALL,
                                List.of(first.node, second.node),
                                () -> Optional.of(List.of(second.node, third.node)),
                                copies::get,
                                readings,
                                choice.callsOf(readings.query()),
                                Runnable::run));
        assertThat(source.owner()).isEqualTo(third.node);
        assertThat(readings.incomplete()).isEmpty();
        assertThat(first.calls).isEqualTo(1);
    }

    @Test
    void ifACompleteAnswerIsRequiredAnIncompleteOneIsAnError() {
        copies.values().forEach(copy -> copy.trouble = "shard 7 is missing");
        assertThatThrownBy(() -> settled(source(readings(true))))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("shard 7")
                .hasMessageContaining("complete answer required");
    }

    @Test
    void onceTheHeadersAreGoneALostShardIsAnError() {
        first.diesAfterRuns = 2;
        second.trouble = "shard 7 is missing";
        third.unreachable = true;
        ShardReadings readings = readings(false);
        FailoverShardSource source = settled(source(readings));
        readings.seal();
        Iterator<SeriesColumns> scan = source.scan(FIRST_TIMES);
        assertThatThrownBy(() -> rows(scan))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("shard 7")
                .hasMessageContaining("query again");
    }

    @Test
    void beforeThatTheNextOwnerTakesOverAsItIs() {
        first.diesAfterRuns = 2;
        second.trouble = "shard 7 is missing";
        third.unreachable = true;
        ShardReadings readings = readings(false);
        FailoverShardSource source = settled(source(readings));
        assertThat(rows(source.scan(FIRST_TIMES))).hasSize(30);
        assertThat(readings.incomplete()).containsKey(SHARD);
    }

    @Test
    void whatIsTooMuchForOneOwnerIsNotAskedOfTheNext() {
        FailoverShardSource source = settled(source(readings(false)));
        first.overloaded = true;
        second.calls = 0;
        assertThatThrownBy(() -> source.series(EVERY))
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.isTooCostly()).isTrue())
                .hasMessageContaining("memory nearly full");
        assertThat(second.calls).isZero();
    }

    @Test
    void noOwnerIsToBlameWhenTheQueryIsKilled() {
        ShardReadings readings = readings(false);
        FailoverShardSource source = settled(source(readings));
        first.unreachable = true;
        readings.query().cancel();
        assertThatThrownBy(() -> source.series(EVERY)).hasMessage("query interrupted");
        assertThat(second.calls).isZero();
    }

    @Test
    void closingTheSourceClosesItsScans() {
        FailoverShardSource source = settled(source(readings(false)));
        source.scan(FIRST_TIMES).next();
        assertThat(first.openScans).isEqualTo(1);
        source.close();
        assertThat(first.openScans).isZero();
    }

    /** Its next calls wait until the watchdog ends them. */
    private void freeze(FakeCopy copy, int calls) {
        copy.onCall =
                () -> {
                    for (int tick = 0; copy.calls <= calls && tick < 1_000; tick++) {
                        if (Context.current().cancellationCause() instanceof PeerException why) {
                            throw why;
                        }
                        watchdog.tick();
                        waited++;
                    }
                };
    }

    @Test
    void anOwnerThatIsSilentIsReplacedAndLaterStatementsAvoidIt() {
        freeze(first, 9);
        ShardReadings readings = readings(true);

        assertThat(settled(source(readings)).owner()).isEqualTo(second.node);
        assertThat(settled(source(readings(true))).owner()).isEqualTo(second.node);

        assertThat(first.calls).isEqualTo(1);
        assertThat(waited).isEqualTo(5);
        assertThat(metrics.counter("query.rerouted").getCount()).isOne();
        assertThat(readings.reachable(first.node)).isTrue();
    }

    @Test
    void anOwnerThatWasSilentIsAskedAgainIfNoOtherIsWhole() {
        freeze(first, 1);
        second.trouble = "behind";
        third.unreachable = true;

        assertThat(settled(source(readings(true))).owner()).isEqualTo(first.node);
        assertThat(first.calls).isEqualTo(2);
    }

    @Test
    void ownersThatAreAwayOrMissWritesReplaceNone() {
        freeze(first, 9);
        health.failed(new PeerException(third.node, PeerException.Kind.TIMED_OUT, "late"));

        settled(source(readings(false)).notingDebts(second.node::equals));

        assertThat(first.calls).isEqualTo(1);
        assertThat(waited).isEqualTo(42);
    }

    @Test
    void aShardWhoseOwnersAreAllFrozenIsLeftOut() {
        copies.values().forEach(copy -> freeze(copy, 9));
        ShardReadings readings = readings(false);

        assertThat(source(readings).series(EVERY)).isEmpty();

        assertThat(readings.incomplete().get(SHARD)).endsWith("no answer in time; left out");
        assertThat(waited).isLessThan(60);
    }

    @Test
    void aSilenceBetweenTwoCallsOfAStatementCostsItNoShard() {
        second.unreachable = true;
        third.unreachable = true;
        first.trouble = "behind";
        FailoverShardSource source = settled(source(readings(false)));
        for (int tick = 0; tick < 100; tick++) {
            watchdog.tick();
        }
        probe.complete(null);
        watchdog.tick();
        freeze(first, 9);

        assertThat(source.series(EVERY)).hasSize(3);
    }

    @Test
    void aKilledQueryEndsItsScanBetweenTwoRuns() {
        ShardReadings readings = readings(false);
        source(readings).scan(FIRST_TIMES).next();
        first.checkpoint.run();

        readings.query().cancel();

        assertThatThrownBy(first.checkpoint::run).isInstanceOf(QueryException.class);
    }
}
