package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterators;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ShardTotals;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.Allowance;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.RowFilter;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What little rows come to, and the fields of their measurement, in one exchange. */
@Timeout(30)
class PlannedTotalsTest {
    private static final Map<String, Set<FieldType>> FIELDS =
            Map.of("v", Set.of(FieldType.INTEGER));

    private static final Aggregation SUM =
            new Aggregation(
                    List.of(),
                    List.of(
                            new CallSpec.Aggregate(
                                    "sum",
                                    new ColumnRef("v", FieldType.INTEGER, false),
                                    0,
                                    List.of(),
                                    0)),
                    new ReadTimes(Times.MIN, Times.MAX, TimeBuckets.NONE, true, 0));

    static final ColumnQuestion.Planned QUESTION =
            new ColumnQuestion.Planned(
                    "m",
                    FieldChoice.of(Set.of("v"), List.of()),
                    new TotalsQuestion(new SeriesPredicate.Every(), SUM),
                    new Allowance());

    private static GroupTotals totals() {
        GroupTotals totals = new GroupTotals(SUM, bytes -> {});
        long[] one = {1};
        SeriesColumns.Column column =
                new SeriesColumns.Column(FieldType.INTEGER, new long[] {7}, null, null);
        totals.take(
                new SeriesColumns(
                        SeriesKey.ofCanonical("m,h=a"), one, new SeriesColumns.Column[] {column}));
        return totals;
    }

    private static ColumnQuestion.PlannedTotals answer(ShardId shard) {
        if (shard.value() == 3) {
            throw new RefusedException("shard 3 is missing");
        }
        return new ColumnQuestion.PlannedTotals(
                FIELDS, shard.value() == 1 ? Optional.of(totals()) : Optional.empty());
    }

    private static final List<ShardId> SHARDS =
            List.of(new ShardId(1), new ShardId(2), new ShardId(3));

    /** By shard: the answer, or why there is none. */
    private static final class Came implements Peer.Answers<ColumnQuestion.PlannedTotals> {
        final Map<Long, Object> byShard = new TreeMap<>();

        @Override
        public void answered(ShardId shard, ColumnQuestion.PlannedTotals answer) {
            assertThat(answer.fields()).isEqualTo(FIELDS);
            byShard.put(shard.value(), answer.totals().map(each -> Iterators.size(each.keys())));
        }

        @Override
        public void refused(ShardId shard, PeerException why) {
            byShard.put(shard.value(), why.kind());
        }
    }

    private static Map<Long, Object> asked(ServedCalls peer) {
        Came came = new Came();
        peer.peer().ask(SHARDS, QUESTION, came);
        return came.byShard;
    }

    @Test
    void totalsAreEncodedNoFurtherThanAMessageHolds() {
        AtomicInteger checkpoints = new AtomicInteger(); // one before each part
        Aggregation byHost = new Aggregation(List.of("h"), SUM.calls(), SUM.times());
        GroupTotals totals =
                new GroupTotals(byHost, bytes -> checkpoints.addAndGet(bytes == 0 ? 1 : 0));
        long[] one = {1};
        SeriesColumns.Column[] columns = {
            new SeriesColumns.Column(FieldType.INTEGER, one, null, null)
        };
        for (int host = 0; host < 4_000; host++) {
            SeriesKey key = SeriesKey.ofCanonical("m,h=" + host + "x".repeat(4_000));
            totals.take(new SeriesColumns(key, one, columns));
        }

        var sent =
                PlannedMessages.encode(
                        new ColumnQuestion.PlannedTotals(FIELDS, Optional.of(totals)));

        assertThat(sent.getMore()).isTrue();
        assertThat(sent.getTotalsCount()).isZero();
        assertThat((long) checkpoints.get())
                .isBetween(1L, Allowance.BYTES_MAX / ScanAnswer.CHUNK_BYTES + 1);
    }

    @Test
    void aShortCallIsAnsweredAlikeAgainAndAgain() throws IOException {
        try (ServedCalls served = new ServedCalls("ask", asked -> answer((ShardId) asked[0]))) {
            GrpcPeer peer = served.peer();
            for (int i = 0; i < 3; i++) {
                Came came = new Came();
                try (Peer.Sent<ColumnQuestion.PlannedTotals> sent =
                        await().until(() -> peer.send(SHARDS, QUESTION), Optional::isPresent)
                                .get()) {
                    sent.receive(came);
                }
                assertThat(came.byShard).isEqualTo(asked(served)).hasSize(3);
            }
            peer.close();
        }
    }

    @Test
    void aShortCallWithoutAnswerIsMadeAgain() throws IOException {
        AtomicInteger asked = new AtomicInteger();
        try (ServedCalls served =
                new ServedCalls(
                        "ask",
                        question -> {
                            if (asked.getAndIncrement() == 0) {
                                throw new StackOverflowError("the connection ends here");
                            }
                            return answer((ShardId) question[0]);
                        })) {
            GrpcPeer peer = served.peer();
            Came came = new Came();
            try (Peer.Sent<ColumnQuestion.PlannedTotals> sent =
                    await().until(() -> peer.send(SHARDS, QUESTION), Optional::isPresent).get()) {
                sent.receive(came);
            }
            assertThat(came.byShard).isEqualTo(asked(served)).hasSize(3);
            peer.close();
        }
    }

    /** A subquery may read many rows, and have no result. */
    @Test
    void totalsWithoutAGroupBringTheNumberOfTheirRows() {
        TotalsQuestion counting = new PointBudget(100).counting(QUESTION.totals());
        ColumnQuestion.Planned question =
                new ColumnQuestion.Planned("m", FieldChoice.ALL, counting, new Allowance());
        GroupTotals none = GroupTotals.decode(counting.what(), new byte[] {42, 0});

        ShardTotals sent =
                PlannedMessages.encode(new ColumnQuestion.PlannedTotals(FIELDS, Optional.of(none)))
                        .build();

        assertThat(PlannedMessages.decode(question, sent).orElseThrow().rows()).isEqualTo(42);
    }

    @Test
    void eachShardAnswersForItself() throws IOException {
        try (ServedCalls peer = new ServedCalls("ask", asked -> answer((ShardId) asked[0]))) {
            assertThat(asked(peer))
                    .containsEntry(1L, Optional.of(1))
                    .containsEntry(2L, Optional.empty())
                    .containsEntry(3L, PeerException.Kind.REFUSED);
        }
    }

    @Test
    void totalsOfAPeerThatIgnoresAnExtendedAggregationAreNotTaken() throws IOException {
        Aggregation withTag = SUM.with(List.of(new ColumnRef("h", null, true)), RowFilter.NONE);
        ColumnQuestion.Planned question =
                new ColumnQuestion.Planned(
                        "m",
                        FieldChoice.ALL,
                        new TotalsQuestion(new SeriesPredicate.Every(), withTag),
                        new Allowance());
        DataNodeGrpc.DataNodeImplBase ignoring =
                new DataNodeGrpc.DataNodeImplBase() {
                    @Override
                    public void plannedTotals(
                            PlannedRequest request, StreamObserver<PlannedReply> out) {
                        assertThat(ReadMessages.decode(request.getTotals()).what().isBasic())
                                .isTrue();
                        ShardTotals.Builder none =
                                ShardTotals.newBuilder()
                                        .setShardId(1)
                                        .addAllFields(ColumnNameMessages.encode(FIELDS));
                        out.onNext(PlannedReply.newBuilder().addShards(none).build());
                        out.onCompleted();
                    }
                };
        try (ServedCalls peer = new ServedCalls(scheduler -> ignoring)) {
            Came came = new Came();
            peer.peer().ask(SHARDS.subList(0, 1), question, came);
            assertThat(came.byShard).isEqualTo(Map.of(1L, Optional.empty()));
        }
    }

    /** It knows the question for fields alone. */
    private static class Earlier extends DataNodeGrpc.DataNodeImplBase {
        @Override
        public void names(NamesRequest request, StreamObserver<NamesReply> out) {
            try {
                answer(new ShardId(request.getShardId()));
                out.onNext(
                        QuestionMessages.encodeAnswer(
                                new ColumnQuestion.Fields(request.getFieldsOf()), FIELDS));
                out.onCompleted();
            } catch (RefusedException e) {
                out.onError(Failures.status(e).asRuntimeException());
            }
        }
    }

    @Test
    void aPeerThatRejectsTheAggregateStaysTheOwnerThatIsRead() throws IOException {
        Earlier rejecting =
                new Earlier() {
                    @Override
                    public void plannedTotals(
                            PlannedRequest request, StreamObserver<PlannedReply> out) {
                        out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
                    }
                };
        try (ServedCalls peer = new ServedCalls(scheduler -> rejecting)) {
            assertThat(asked(peer))
                    .containsEntry(1L, Optional.empty())
                    .containsEntry(2L, Optional.empty());
        }
    }

    @Test
    void aPeerOfAnEarlierReleaseIsAskedForTotalsLater() throws IOException {
        try (ServedCalls peer = new ServedCalls(scheduler -> new Earlier())) {
            assertThat(asked(peer))
                    .containsEntry(1L, Optional.empty())
                    .containsEntry(2L, Optional.empty())
                    .containsEntry(3L, PeerException.Kind.REFUSED);
        }
    }
}
