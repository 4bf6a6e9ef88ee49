package io.annealdb.data.peer.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.Peer.Answers;
import io.annealdb.data.peer.Peer.Sent;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.points.FieldType;
import io.annealdb.points.NameSource;
import io.annealdb.points.NodeId;
import io.annealdb.points.ScannedNames;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardId;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShortAnswer;
import io.annealdb.proto.ShortQuestion;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Picks the call that a question to a peer's shards travels in: a short one, one for several
 * shards, or what a peer of an earlier release knows. Any thread may use it.
 */
final class PeerQuestions {
    private final GrpcPeer peer;
    private final NodeId node;
    private final ShortCalls shortCalls;
    private final ReceivedFields fields = new ReceivedFields();

    PeerQuestions(GrpcPeer peer, NodeId node, ShortCalls shortCalls) {
        this.peer = peer;
        this.node = node;
        this.shortCalls = shortCalls;
    }

    private <A> A ask(ShardId shard, Question<A> question, boolean asItIs) {
        return ask(shard, question, asItIs, Holding.UNBOUNDED);
    }

    @SuppressWarnings("unchecked") // totals are what is asked for then
    <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        if (question instanceof Question.Merged<A> merged) {
            return ask(shard, merged.names(), asItIs, holding);
        }
        if (question instanceof TotalsQuestion totals) {
            return (A) totals(shard, totals, asItIs, holding);
        }
        if (question instanceof NameQuestion.FieldsByMeasurement fields) {
            return (A) fields(shard, fields, asItIs);
        }
        if (question instanceof ColumnQuestion.Planned planned) {
            return (A)
                    new ColumnQuestion.PlannedTotals(
                            columns(shard, planned, asItIs).fields(), Optional.empty());
        }
        if (question instanceof ColumnQuestion.PlannedScan planned) {
            return (A)
                    new ColumnQuestion.PlannedRows(
                            columns(shard, planned, asItIs), Optional.empty());
        }
        if (question instanceof ColumnQuestion.Columns columns) {
            return (A) columns(shard, columns, asItIs);
        }
        if (question instanceof NameQuestion.SeriesCount count) {
            return (A) count(shard, count, asItIs);
        }
        if (question instanceof Question.InTime<A> inTime) {
            return inTime(shard, inTime, asItIs);
        }
        return names(shard, question, asItIs);
    }

    private <A> A names(ShardId shard, Question<A> question, boolean asItIs) {
        NamesRequest request = QuestionMessages.encode(shard, question, asItIs);
        if (QuestionMessages.isPaged(question)) {
            return QuestionMessages.decodeAnswer(question, inParts(request));
        }
        NamesReply reply = peer.blocking(GrpcPeer.NAMES_MAX, stub -> stub.names(request));
        return QuestionMessages.decodeAnswer(question, List.of(reply));
    }

    /** In the two questions that peers of all releases know. */
    private ColumnQuestion.MeasurementColumns columns(
            ShardId shard, ColumnQuestion<?> question, boolean asItIs) {
        String measurement = question.measurement();
        if (measurement.isEmpty()) {
            return ColumnQuestion.MeasurementColumns.of(Map.of());
        }
        Map<String, Set<FieldType>> held =
                ask(shard, new ColumnQuestion.Fields(measurement, question.choice()), asItIs);
        if (!question.tags()) {
            return ColumnQuestion.MeasurementColumns.of(held);
        }
        SeriesPredicate series = new SeriesPredicate.MeasurementIs(measurement);
        return ColumnQuestion.MeasurementColumns.of(
                held, ask(shard, new NameQuestion.TagKeys(series), asItIs));
    }

    /** A peer of an earlier release does not know the question: its rows tell the names. */
    private <A> A inTime(ShardId shard, Question.InTime<A> question, boolean asItIs) {
        try {
            return names(shard, question, asItIs);
        } catch (PeerException e) {
            if (!GrpcPeer.isRejected(e)) {
                throw e;
            }
        }
        return question.names()
                .answer(
                        new ScannedNames(
                                where ->
                                        ask(
                                                shard,
                                                new NameQuestion.FieldsByMeasurement(where),
                                                asItIs),
                                (scan, each) -> {
                                    try (ColumnStream rows = peer.scan(shard, scan, asItIs)) {
                                        rows.forEachRemaining(each);
                                    }
                                },
                                question.minTime(),
                                question.maxTime()));
    }

    /** A peer of an earlier release does not know the question: it is asked for one by one. */
    private SortedMap<String, Map<String, Set<FieldType>>> fields(
            ShardId shard, NameQuestion.FieldsByMeasurement question, boolean asItIs) {
        OneAnswer<SortedMap<String, Map<String, Set<FieldType>>>> answer = new OneAnswer<>();
        if (!asItIs && askTogether(List.of(shard), question, answer)) {
            return answer.get();
        }
        return NameSource.fieldsOf(
                ask(
                        shard,
                        new NameQuestion.Measurements(question.where(), question.range()),
                        asItIs),
                question.range(),
                name -> ask(shard, new ColumnQuestion.Fields(name), asItIs));
    }

    /** A peer of an earlier release gives the series themselves. */
    private SeriesSketch count(ShardId shard, NameQuestion.SeriesCount question, boolean asItIs) {
        OneAnswer<SeriesSketch> answer = new OneAnswer<>();
        if (!asItIs && askTogether(List.of(shard), question, answer)) {
            return answer.get();
        }
        return SeriesSketch.of(
                wanted -> ask(shard, new NameQuestion.Series(question.where(), wanted), asItIs));
    }

    private static final class OneAnswer<A> implements Answers<A> {
        private A answer;
        private PeerException refusal;

        @Override
        public void answered(ShardId shard, A given) {
            answer = given;
        }

        @Override
        public void refused(ShardId shard, PeerException why) {
            refusal = why;
        }

        private A get() {
            if (refusal != null) {
                throw refusal;
            }
            return answer;
        }
    }

    /**
     * Asks several shards in one call.
     *
     * @return false if the peer is of an earlier release, and has to be asked shard by shard
     */
    @SuppressWarnings("unchecked") // planned totals are what is asked for then
    <A> boolean askAtOnce(List<ShardId> shards, Question<A> question, Answers<A> answers) {
        return question instanceof ColumnQuestion.Planned planned
                ? askPlanned(shards, planned, (Answers<ColumnQuestion.PlannedTotals>) answers)
                : (!asksForColumns(question) || shortCalls.areTaken())
                        && askTogether(shards, question, answers);
    }

    /** Peers know that question since they take short calls. */
    private static boolean asksForColumns(Question<?> question) {
        return question instanceof ColumnQuestion.Columns
                || question instanceof ColumnQuestion.PlannedScan planned && planned.tags();
    }

    /** Has a connection for short calls at hand: opens one, or keeps one from going idle. */
    void keepConnected() {
        send(List.of(), ColumnQuestion.Fields.NONE)
                .ifPresent(sent -> {
                    try (sent) {
                        sent.receive(new OneAnswer<>());
                    }
                });
    }

    <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question) {
        return send(shards, question, shortCalls::send);
    }

    /**
     * @param call sends the bytes of the question, as {@link ShortCalls#send}
     */
    @SuppressWarnings("unchecked") // planned totals are what is asked for then
    <A> Optional<Sent<A>> send(
            List<ShardId> shards,
            Question<A> question,
            Function<byte[], Optional<ShortCalls.Sent>> call) {
        if (question instanceof ColumnQuestion.Planned planned) {
            PlannedCall totals = new PlannedCall(shards, planned, fields);
            ShortQuestion message = ShortQuestion.newBuilder().setPlanned(totals.request()).build();
            BiConsumer<ShortAnswer, Answers<ColumnQuestion.PlannedTotals>> reading =
                    (answer, answers) -> totals.take(answer.getPlanned(), node, answers);
            return call.apply(message.toByteArray())
                    .map(sent ->
                            (Sent<A>) new SentQuestion<>(peer, shards, planned, sent, reading));
        }
        if (QuestionMessages.isShort(question, Math.max(1, shards.size()))) {
            NamesCall<A> names = new NamesCall<>(shards, question, fields);
            ShortQuestion message = ShortQuestion.newBuilder().setNames(names.request()).build();
            BiConsumer<ShortAnswer, Answers<A>> reading =
                    (answer, answers) -> {
                        answer.getNamesList().forEach(each -> names.take(each, node, answers));
                        names.end();
                    };
            return call.apply(message.toByteArray())
                    .map(sent -> new SentQuestion<>(peer, shards, question, sent, reading));
        }
        return Optional.empty();
    }

    /**
     * In one message each way.
     *
     * @return as {@link #askTogether}
     */
    private boolean askPlanned(
            List<ShardId> shards,
            ColumnQuestion.Planned question,
            Answers<ColumnQuestion.PlannedTotals> answers) {
        PlannedCall call = new PlannedCall(shards, question, fields);
        PlannedReply reply;
        try {
            reply = peer.blocking(GrpcPeer.NAMES_MAX, stub -> stub.plannedTotals(call.request()));
        } catch (PeerException e) {
            if (GrpcPeer.isUnknownCall(e) || GrpcPeer.isRejected(e)) {
                return false;
            }
            throw e;
        }
        call.take(reply, node, answers);
        return true;
    }

    /**
     * @return false if the peer is of an earlier release, which does not know the call or the
     *     question
     */
    private <A> boolean askTogether(
            List<ShardId> shards, Question<A> question, Answers<A> answers) {
        NamesCall<A> call = new NamesCall<>(shards, question, fields);
        try (RemoteScan replies = RemoteScan.start(node, peer.channel(), call.request())) {
            while (replies.hasNext()) {
                call.take(ShardNames.parseFrom(replies.nextBytes()), node, answers);
            }
            call.end();
            return true;
        } catch (InvalidProtocolBufferException e) {
            throw Failures.peer(node, e);
        } catch (PeerException e) {
            boolean unknownQuestion = question instanceof Question.InTime && GrpcPeer.isRejected(e);
            if (!unknownQuestion && !GrpcPeer.isUnknownCall(e)) {
                throw e;
            }
            return false;
        }
    }

    private GroupTotals totals(
            ShardId shard, TotalsQuestion question, boolean asItIs, Holding holding) {
        try (RemoteScan parts =
                RemoteScan.start(
                        node, peer.channel(), ReadMessages.encode(shard, question, asItIs))) {
            return ReadMessages.totals(node, question, parts.bytes(), holding);
        } catch (PeerException e) {
            if (question.what().isKnownToAllReleases() || !GrpcPeer.isRejected(e)) {
                throw e;
            }
        }
        return totalsOfRows(peer, shard, question, asItIs, holding);
    }

    /** For a peer of an earlier release, or a shard with too many different values. */
    static GroupTotals totalsOfRows(
            Peer peer, ShardId shard, TotalsQuestion question, boolean asItIs, Holding holding) {
        try (ColumnStream rows = peer.scan(shard, question.scan(), asItIs)) {
            return question.of(rows, holding);
        }
    }

    private List<NamesReply> inParts(NamesRequest request) {
        List<NamesReply> replies = new ArrayList<>();
        try (RemoteScan parts = RemoteScan.start(node, peer.channel(), request)) {
            while (parts.hasNext()) {
                replies.add(NamesReply.parseFrom(parts.nextBytes()));
            }
        } catch (InvalidProtocolBufferException e) {
            throw Failures.peer(node, e);
        }
        return replies;
    }
}
