package io.annealdb.data.hint;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.HintDelivery.Pace;
import io.annealdb.data.hint.HintDelivery.State;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.testing.ScriptedPeers;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node is back, and gets what waits for it. */
class HintDeliveryTest {
    private static final NodeId NODE = new NodeId(3);
    private static final SeriesKey UP = SeriesKey.of("up", Map.of("host", "a"));

    private final StepScheduler time = new StepScheduler(Instant.ofEpochSecond(1000));
    private final ScriptedPeers peers = new ScriptedPeers();
    private final MetricRegistry metrics = new MetricRegistry();
    private final PeerHealth health = new PeerHealth(metrics);
    private final DeliverySlots slots = new DeliverySlots(1, time);
    private final List<Hint> owed = new ArrayList<>();
    private HintQueue queue;
    private HintDelivery delivery;
    private int rows;

    @BeforeEach
    void aQueue() throws Exception {
        queue =
                HintQueue.open(
                        new SimulatedDirectory(new Random(1)), "hh/3", 0, 8 << 20, what -> {});
        delivery =
                new HintDelivery(
                        queue,
                        () -> peers.peer(NODE),
                        NODE,
                        () -> "data-3",
                        health,
                        unsent(),
                        new Pace(
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(60),
                                Duration.ofDays(7),
                                0,
                                512_000),
                        time,
                        new Random(1),
                        time,
                        new HintCounters(metrics, "3", queue),
                        slots);
    }

    private HintDelivery.Unsent unsent() {
        return new HintDelivery.Unsent() {
            @Override
            public boolean dropped(Hint hint) {
                return false;
            }

            @Override
            public boolean removed(NodeId node) {
                return false;
            }

            @Override
            public List<OptionalLong> sendOn(NodeId node, List<Hint> hints) {
                return Collections.nCopies(hints.size(), OptionalLong.empty());
            }

            @Override
            public boolean canBecomeDebt(Hint hint) {
                return !hint.acknowledged();
            }

            @Override
            public void owed(NodeId node, List<Hint> hints, Debt.Why why) {
                owed.addAll(hints);
            }

            @Override
            public void settledAbove(NodeId node, Hint hint) {}
        };
    }

    /** Points that pack well, as monitoring writes them by the million. */
    private void missed(int points) throws Exception {
        Rows.Builder missed = Rows.builder();
        Map<String, FieldValue> zero = Map.of("v", new FieldValue.IntegerValue(0));
        for (int i = 0; i < points; i++) {
            missed.add(UP, rows++, new Stamp(5000, 1, 1), zero);
        }
        missed(points, RowsCodec.encode(missed.build()));
    }

    private void missed(int points, byte[] body) throws Exception {
        long now = time.millis();
        queue.append(
                new Hint(Hint.Kind.ROWS, now, 5000, false, 7, 1, 0, 1, "", 0, rows, points, body));
        delivery.appended();
    }

    private void missedPoint(long shard, boolean acknowledged, FieldValue value) throws Exception {
        Rows row = Rows.builder().add(UP, 1, new Stamp(5000, 1, 1), Map.of("v", value)).build();
        byte[] body = RowsCodec.encode(row);
        long now = time.millis();
        queue.append(
                new Hint(
                        Hint.Kind.ROWS,
                        now,
                        5000,
                        acknowledged,
                        shard,
                        1,
                        0,
                        1,
                        "",
                        1,
                        1,
                        1,
                        body));
        delivery.appended();
    }

    /** The node stores all but the hints of shard 1. */
    private void refusingShardOne(String why) {
        peers.answering(
                3,
                call -> {
                    if (call.write().shard().value() == 1) {
                        throw new PeerException(NODE, PeerException.Kind.REFUSED, why);
                    }
                    return ReplicaReply.Stored.ALL;
                });
    }

    private List<Rows> sent() {
        return peers.calls().stream().map(call -> call.write().rows()).toList();
    }

    @Test
    void noMessageHoldsMoreThanFitsIntoMemoryUnpacked() throws Exception {
        for (int i = 0; i < 200; i++) {
            missed(5_000);
        }
        assertThat(queue.bytes()).as("packed").isLessThan(50_000);
        peers.storing(3);
        time.pass(Duration.ofSeconds(2));
        assertThat(queue.bytes()).isZero();
        assertThat(sent()).allMatch(message -> message.heapBytes() <= 1 << 20);
        assertThat(sent().stream().mapToInt(Rows::size).sum()).isEqualTo(rows);
        assertThat(sent()).as("several hints travel together").hasSizeLessThan(50);
    }

    @Test
    void aHintThatIsTooLargeForAMessageIsCut() throws Exception {
        missed(600_000);
        missed(1);
        peers.storing(3);
        time.pass(Duration.ofSeconds(2));
        assertThat(queue.bytes()).isZero();
        assertThat(sent()).hasSizeGreaterThan(3);
        assertThat(sent()).allMatch(message -> message.heapBytes() < ShardWrite.HEAP_BYTES_MAX);
        assertThat(sent().stream().mapToInt(Rows::size).sum()).isEqualTo(rows);
        assertThat(metrics.meter("hh.3.sent").getCount()).isEqualTo(rows);
    }

    @Test
    void aBatchThatASlowLinkCannotCarryInTimeGetsMoreTime() throws Exception {
        missed(10);
        peers.storing(3).slowedTo(5);
        for (int second = 0; second < 60; second++) {
            time.pass(Duration.ofSeconds(1));
            health.answered(NODE); // small calls get through
        }
        assertThat(queue.bytes()).isZero();
        assertThat(sent()).hasSize(1);
    }

    @Test
    void whateverIsThrownTheHintsAreTriedAgain() throws Exception {
        missed(10);
        int[] calls = {0};
        peers.answering(
                3,
                call -> {
                    if (calls[0]++ == 0) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    return ReplicaReply.Stored.ALL;
                });
        time.pass(Duration.ofSeconds(1));
        assertThat(calls[0]).isEqualTo(1);
        assertThat(delivery.state()).isEqualTo(State.BLOCKED);
        time.pass(Duration.ofSeconds(10));
        assertThat(queue.bytes()).isZero();
        assertThat(delivery.state()).isEqualTo(State.IDLE);
        boolean[] free = {false};
        slots.take(() -> free[0] = true);
        assertThat(free[0]).as("the slot was given back").isTrue();
    }

    @Test
    void whatIsNoHintIsOwedAndHoldsNothingUp() throws Exception {
        missed(10);
        missed(10, new byte[] {1, 0, 77});
        missed(10);
        peers.storing(3);
        time.pass(Duration.ofSeconds(2));
        assertThat(owed).hasSize(1);
        assertThat(queue.bytes()).isZero();
        assertThat(sent().stream().mapToInt(Rows::size).sum()).isEqualTo(rows);
    }

    @Test
    void hintsForManyShardsAreSentAFewShardsAtATime() throws Exception {
        for (int shard = 1; shard <= 200; shard++) {
            missedPoint(shard, false, new FieldValue.IntegerValue(0));
        }

        time.pass(Duration.ofSeconds(2));
        assertThat(peers.calls()).hasSize(32);
        peers.storing(3);
        List.copyOf(peers.calls()).forEach(ScriptedPeers.Call::stored);
        time.pass(Duration.ofSeconds(2));
        assertThat(queue.bytes()).isZero();
        assertThat(peers.calls()).hasSize(200);
    }

    @Test
    @Tag("long")
    void oneRowThatIsTooLargeForAMessageIsSentAsItIs() throws Exception {
        missedPoint(1, false, new FieldValue.StringValue("x".repeat(17 << 20)));
        peers.storing(3);

        time.pass(Duration.ofSeconds(2));

        assertThat(queue.bytes()).isZero();
        assertThat(sent()).hasSize(1);
    }

    @Test
    void hintsOfAShardThatCannotBeWrittenBecomeDebtsAndHoldUpNoOthers() throws Exception {
        for (int shard = 1; shard <= 100; shard++) {
            missedPoint(shard, false, new FieldValue.IntegerValue(0));
        }
        refusingShardOne("cannot write shard 1: it cannot be opened");

        time.pass(LastingRefusals.PATIENCE);
        assertThat(owed).isEmpty();
        time.pass(Duration.ofMinutes(2));

        assertThat(owed).extracting(Hint::shard).containsExactly(1L);
        assertThat(queue.bytes()).isZero();
        assertThat(metrics.meter("hh.3.sent").getCount()).isEqualTo(99);
    }

    @Test
    void anOnlyCopyWaitsAtTheEndUntilItsShardCanBeWritten() throws Exception {
        for (int shard = 1; shard <= 100; shard++) {
            missedPoint(shard, true, new FieldValue.IntegerValue(0));
        }
        refusingShardOne("cannot write shard 1: it cannot be opened");

        time.pass(Duration.ofMinutes(10));
        assertThat(queue.points()).isEqualTo(1);
        peers.storing(3);
        time.pass(Duration.ofMinutes(2));

        assertThat(owed).isEmpty();
        assertThat(queue.bytes()).isZero();
        assertThat(metrics.meter("hh.3.sent").getCount()).isEqualTo(100);
    }

    @Test
    void aNodeThatIsReadOnlyIsWaitedFor() throws Exception {
        missedPoint(1, false, new FieldValue.IntegerValue(0));
        refusingShardOne("the disk is full");

        time.pass(Duration.ofHours(1));

        assertThat(owed).isEmpty();
        assertThat(queue.points()).isEqualTo(1);
    }

    @Test
    void aDeleteForShardsToComeOutlastsHintsThatExpire() throws Exception {
        Delete delete = new Delete(new Stamp(5000, 1, 1), new SeriesPredicate.Every(), 0, 9);
        byte[] body = DeleteCodec.encode(delete);
        long then = time.millis() - Duration.ofDays(8).toMillis();
        queue.append(
                new Hint(Hint.Kind.KEPT_DELETE, then, 5000, false, 0, 0, 5, 1, "", 0, 9, 0, body));
        queue.append(new Hint(Hint.Kind.DELETE, then, 5000, false, 4, 1, 0, 1, "", 0, 9, 0, body));
        delivery.appended();
        peers.away(3);
        time.pass(Duration.ofSeconds(10));
        peers.calls().clear();
        peers.storing(3);

        health.answered(NODE);
        time.pass(Duration.ofMinutes(1));

        assertThat(owed).extracting(Hint::kind).containsExactly(Hint.Kind.DELETE);
        assertThat(peers.calls())
                .extracting(call -> call.delete().shardsBelow())
                .containsExactly(5L);
    }

    @Test
    @Tag("long")
    void manyBatchesOfOnlyCopiesThatAreRefusedDelayALaterHintByOnePause() throws Exception {
        for (int hint = 0; hint < 20; hint++) {
            missedPoint(1, true, new FieldValue.StringValue("x".repeat(1 << 20)));
        }
        refusingShardOne("cannot write shard 1: it cannot be opened");
        time.pass(Duration.ofMinutes(7));

        missedPoint(2, true, new FieldValue.IntegerValue(0));
        time.pass(Duration.ofMinutes(2));

        assertThat(metrics.meter("hh.3.sent").getCount()).isEqualTo(1);
        assertThat(queue.points()).isEqualTo(20);
        assertThat(peers.calls()).as("a round a minute").hasSizeLessThan(150);
    }

    @Test
    void aRefusalLongAfterTheLastIsWaitedOutAgain() throws Exception {
        refusingShardOne("cannot write shard 1: it cannot be opened");
        missedPoint(1, false, new FieldValue.IntegerValue(0));
        time.pass(Duration.ofDays(1));

        missedPoint(1, false, new FieldValue.IntegerValue(1));
        time.pass(Duration.ofMinutes(4));

        assertThat(owed).hasSize(1);
    }

    @Test
    void hintsThatGrewOldWhileThisNodeWasAwayAreDelivered() throws Exception {
        byte[] body =
                RowsCodec.encode(
                        Rows.builder()
                                .add(
                                        UP,
                                        1,
                                        new Stamp(5000, 1, 1),
                                        Map.of("v", new FieldValue.IntegerValue(0)))
                                .build());
        long then = time.millis() - Duration.ofDays(30).toMillis();
        queue.append(new Hint(Hint.Kind.ROWS, then, 5000, false, 7, 1, 0, 1, "", 1, 1, 1, body));
        delivery.appended();
        peers.storing(3);

        time.pass(Duration.ofSeconds(2));

        assertThat(owed).isEmpty();
        assertThat(sent()).hasSize(1);
    }
}
