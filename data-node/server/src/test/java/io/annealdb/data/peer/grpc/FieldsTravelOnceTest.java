package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShardTotals;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.FieldChoice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Hundreds of shards with thousands of fields each would not fit into a message. */
class FieldsTravelOnceTest {
    private static final Map<String, Set<FieldType>> ODD = Map.of("a", Set.of(FieldType.FLOAT));
    private static final Map<String, Set<FieldType>> EVEN = Map.of("b", Set.of(FieldType.STRING));
    private static final List<ShardId> SHARDS =
            LongStream.rangeClosed(1, 4).mapToObj(ShardId::new).toList();
    private static final ColumnQuestion.Fields FIELDS = new ColumnQuestion.Fields("m");

    private final SentFields sent = new SentFields(new AtomicLong()::incrementAndGet);

    private static Map<String, Set<FieldType>> fieldsOf(long shard) {
        return shard % 2 == 0 ? EVEN : ODD;
    }

    private static final class Received<A> implements Peer.Answers<A> {
        final List<A> answers = new ArrayList<>();

        @Override
        public void answered(ShardId shard, A answer) {
            answers.add(answer);
        }

        @Override
        public void refused(ShardId shard, PeerException why) {
            throw why;
        }
    }

    private PlannedReply reply(PlannedRequest request) {
        SentFields.Reply fields = sent.replyTo(request);
        PlannedReply.Builder reply = PlannedReply.newBuilder();
        for (int place = 0; place < request.getShardIdsCount(); place++) {
            long shard = request.getShardIds(place);
            ShardTotals.Builder out = reply.addShardsBuilder().setShardId(shard).setMore(true);
            fields.add(place, fieldsOf(shard), out);
        }
        return reply.build();
    }

    private static List<Integer> listed(PlannedReply reply) {
        return reply.getShardsList().stream().map(ShardTotals::getFieldsCount).toList();
    }

    @Test
    void withTotalsEachSetIsSentOnceForAllReplies() {
        ReceivedFields known = new ReceivedFields();
        for (List<Integer> expected : List.of(List.of(1, 1, 0, 0), List.of(0, 0, 0, 0))) {
            PlannedCall call = new PlannedCall(SHARDS, PlannedTotalsTest.QUESTION, known);
            PlannedReply reply = reply(call.request());
            assertThat(listed(reply)).isEqualTo(expected);
            Received<ColumnQuestion.PlannedTotals> received = new Received<>();
            call.take(reply, new NodeId(2), received);
            assertThat(received.answers)
                    .extracting(ColumnQuestion.PlannedTotals::fields)
                    .containsExactly(ODD, EVEN, ODD, EVEN);
        }
    }

    @Test
    void aCallerOfAnEarlierReleaseGetsThemUnlessItKnowsThemOfThatShard() {
        PlannedRequest.Builder request =
                PlannedRequest.newBuilder().addAllShardIds(List.of(1L, 2L, 3L, 4L));
        PlannedReply first = reply(request.build());
        assertThat(listed(first)).containsExactly(1, 1, 1, 1);
        request.addKnownFields(first.getShards(0).getFieldsNumber());
        assertThat(listed(reply(request.build()))).containsExactly(0, 1, 1, 1);
    }

    private static ColumnQuestion.MeasurementColumns columnsOf(long shard) {
        return new ColumnQuestion.MeasurementColumns(
                fieldsOf(shard), new TreeSet<>(Set.of("t" + shard % 3)));
    }

    private static ShardAnswers withColumns(long firstNumber) {
        ShardReads node =
                Reflection.newProxy(
                        ShardReads.class,
                        (proxy, method, asked) -> columnsOf(((ShardId) asked[0]).value()));
        return new ShardAnswers(node, () -> null, new AtomicLong(firstNumber)::getAndIncrement);
    }

    /** Asks for the columns of all shards, and returns the bytes of the names in the reply. */
    private static int columnBytes(ShardAnswers peer, ReceivedFields known, boolean takesNumbers) {
        NamesCall<ColumnQuestion.MeasurementColumns> call =
                new NamesCall<>(SHARDS, new ColumnQuestion.Columns("m", FieldChoice.ALL), known);
        NamesOfShardsRequest request =
                takesNumbers ? call.request() : call.request().toBuilder().clearKnown().build();
        List<ShardNames> reply = peer.names(request, () -> {}).toList();
        Received<ColumnQuestion.MeasurementColumns> received = new Received<>();
        reply.forEach(each -> call.take(each, new NodeId(2), received));
        call.end();
        assertThat(received.answers)
                .containsExactly(columnsOf(1), columnsOf(2), columnsOf(3), columnsOf(4));
        return reply.stream().mapToInt(each -> each.getNames().getSerializedSize()).sum();
    }

    @Test
    void withNamesEachSetIsSentOnceForAllRepliesOfAProcess() {
        ReceivedFields known = new ReceivedFields();
        ShardAnswers peer = withColumns(1);
        int whole = columnBytes(peer, known, true);
        assertThat(columnBytes(peer, known, true)).isLessThan(whole);
        assertThat(columnBytes(peer, known, false)).as("between releases").isEqualTo(whole);
        assertThat(columnBytes(withColumns(100), known, true)).as("restarted").isEqualTo(whole);
    }

    private static List<Long> sharedWith(SharedColumns.Sender sender) {
        List<Long> firsts = new ArrayList<>();
        for (ShardId shard : SHARDS) {
            ShardNames.Builder out = ShardNames.newBuilder().setShardId(shard.value());
            boolean leftOut = sender.leaveOut(FIELDS, fieldsOf(shard.value()), out).isEmpty();
            assertThat(leftOut).isEqualTo(out.getColumnsAsShard() != 0);
            firsts.add(out.getColumnsAsShard());
        }
        return firsts;
    }

    @Test
    void withNamesALaterShardNamesTheFirstThatHasThem() throws IOException {
        assertThat(sharedWith(new SharedColumns.Sender(true))).containsExactly(0L, 0L, 1L, 2L);
        assertThat(sharedWith(new SharedColumns.Sender(false))).containsOnly(0L);
        try (ServedCalls served =
                new ServedCalls("ask", asked -> fieldsOf(((ShardId) asked[0]).value()))) {
            Received<Map<String, Set<FieldType>>> received = new Received<>();
            served.peer().ask(SHARDS, FIELDS, received);
            assertThat(received.answers).containsExactly(ODD, EVEN, ODD, EVEN);
        }
    }
}
