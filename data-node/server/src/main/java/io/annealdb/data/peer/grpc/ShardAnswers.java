package io.annealdb.data.peer.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShardTotals;
import io.annealdb.proto.ShortAnswer;
import io.annealdb.proto.ShortQuestion;
import io.annealdb.proto.WriteRequest;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What this node's shards answer to questions that go to several at once, over gRPC and in short
 * calls alike. Each shard answers, or fails, for itself.
 */
public final class ShardAnswers {
    private final ShardReads node;
    private final Supplier<ReplicaStore> copies;
    private final SentFields sent;
    private final LongAdder answered = new LongAdder();

    /**
     * @param copies take what another node brings
     * @param numbers positive, and never the same twice, in this process or another
     */
    public ShardAnswers(ShardReads node, Supplier<ReplicaStore> copies, LongSupplier numbers) {
        this.node = node;
        this.copies = copies;
        this.sent = new SentFields(numbers);
    }

    /** How many short calls have come, but for those that only keep a connection. */
    public long calls() {
        return answered.sum();
    }

    /**
     * @param call a {@link ShortQuestion}
     * @param goesOn notified as the work gets on; throws once nobody waits for it
     * @return a {@link ShortAnswer}
     */
    public byte[] answer(byte[] call, Runnable goesOn) {
        ShortQuestion question;
        try {
            question = ShortQuestion.parseFrom(call);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException("no question: " + e.getMessage());
        }
        if (!question.hasNames() || question.getNames().getShardIdsCount() > 0) {
            answered.increment();
        }
        ShortAnswer.Builder out = ShortAnswer.newBuilder();
        switch (question.getQuestionCase()) {
            case PLANNED -> out.setPlanned(planned(question.getPlanned(), goesOn));
            case SCAN -> scan(question.getScan(), goesOn, out);
            case NAMES -> names(question.getNames(), goesOn).forEach(out::addNames);
            case WRITE -> write(question.getWrite(), out);
            case WRITES -> write(question.getWrites().getWritesList(), out);
            case QUESTION_NOT_SET -> throw new MalformedException("a question of a later release");
        }
        return out.build().toByteArray();
    }

    /**
     * @param goesOn as in {@link #answer}
     */
    PlannedReply planned(PlannedRequest request, Runnable goesOn) {
        ColumnQuestion.Planned question = PlannedMessages.decode(request);
        PlannedReply.Builder reply =
                PlannedReply.newBuilder().setExtended(request.hasExtendedTotals());
        SentFields.Reply fields = sent.replyTo(request);
        for (int place = 0; place < request.getShardIdsCount(); place++) {
            goesOn.run();
            reply.addShards(planned(question, request.getShardIds(place), place, fields, goesOn));
        }
        return reply.build();
    }

    private ShardTotals.Builder planned(
            ColumnQuestion.Planned question,
            long shard,
            int place,
            SentFields.Reply fields,
            Runnable goesOn) {
        ShardTotals.Builder out;
        try {
            ColumnQuestion.PlannedTotals answer =
                    node.ask(new ShardId(shard), question, false, bytes -> goesOn.run());
            out = PlannedMessages.encode(answer);
            fields.add(place, answer.fields(), out);
        } catch (RuntimeException e) {
            Status why = Failures.status(e);
            out =
                    ShardTotals.newBuilder()
                            .setFailure(why.getCode().value())
                            .setWhy(String.valueOf(why.getDescription()));
        }
        return out.setShardId(shard);
    }

    /**
     * An answer for each shard; those that are not merged are computed as they are taken.
     *
     * @param goesOn as in {@link #answer}
     */
    Stream<ShardNames> names(NamesOfShardsRequest request, Runnable goesOn) {
        Question<?> question = QuestionMessages.decode(request.getNames());
        Set<ShardId> left = new LinkedHashSet<>();
        request.getShardIdsList().forEach(shard -> left.add(new ShardId(shard)));
        List<ShardNames> merged = new ArrayList<>();
        if (request.getMerged() && left.size() > 1 && question instanceof NameQuestion<?> names) {
            merge(names, left, merged, goesOn);
        }
        SharedColumns.Sender columns = new SharedColumns.Sender(request.getSharesColumns());
        return Stream.concat(
                merged.stream(),
                left.stream().map(shard -> names(request, question, shard, columns, goesOn)));
    }

    /**
     * The union comes first: a caller that has received an empty answer has received the union.
     *
     * @param left those that are answered are taken out
     */
    private <A> void merge(
            NameQuestion<A> question, Set<ShardId> left, List<ShardNames> out, Runnable goesOn) {
        Optional<ShardReads.Union<A>> union =
                node.askMerged(List.copyOf(left), question.ofShards(left.size()), goesOn);
        if (union.isPresent()) {
            NamesReply reply = QuestionMessages.encodeAnswer(question, union.get().answer());
            NamesReply nothing = QuestionMessages.encodeAnswer(question, question.ofNothing());
            for (ShardId shard : union.get().shards()) {
                out.add(
                        ShardNames.newBuilder()
                                .setShardId(shard.value())
                                .setNames(out.isEmpty() ? reply : nothing)
                                .build());
                left.remove(shard);
            }
        }
    }

    private <A> ShardNames names(
            NamesOfShardsRequest request,
            Question<A> question,
            ShardId shard,
            SharedColumns.Sender columns,
            Runnable goesOn) {
        goesOn.run();
        ShardNames.Builder out = ShardNames.newBuilder().setShardId(shard.value());
        try {
            A answer =
                    columns.leaveOut(
                            question, node.ask(shard, question, false, bytes -> goesOn.run()), out);
            A unknown = sent.leaveOutKnown(request, question, answer, out);
            out.setNames(QuestionMessages.encodeAnswer(question, unknown));
        } catch (RuntimeException e) {
            Status why = Failures.status(e);
            out.setFailure(why.getCode().value()).setWhy(String.valueOf(why.getDescription()));
            columns.failed(shard.value());
        }
        return out.build();
    }

    <A> NamesReply names(Question<A> question, NamesRequest request, Runnable goesOn) {
        ShardId shard = new ShardId(request.getShardId());
        return QuestionMessages.encodeAnswer(
                question, node.ask(shard, question, request.getAsItIs(), bytes -> goesOn.run()));
    }

    private void write(WriteRequest request, ShortAnswer.Builder out) {
        try {
            out.setWritten(WriteMessages.encode(copies.get().write(WriteMessages.decode(request))));
        } catch (RuntimeException e) {
            fail(e, out);
        }
    }

    private void write(List<WriteRequest> requests, ShortAnswer.Builder out) {
        copies.get().write(requests.stream().map(WriteMessages::decode).toList()).stream()
                .map(WriteMessages::answer)
                .forEach(out::addWrites);
    }

    private static void fail(RuntimeException failure, ShortAnswer.Builder out) {
        Status why = Failures.status(failure);
        out.setFailure(why.getCode().value()).setWhy(String.valueOf(why.getDescription()));
    }

    private void scan(ScanRequest request, Runnable goesOn, ShortAnswer.Builder out) {
        ShardContent.Scan scan = ReadMessages.decode(request);
        try {
            Optional<List<SeriesColumns>> rows =
                    node.ask(
                            new ShardId(request.getShardId()),
                            new Question.FewRows(scan),
                            false,
                            bytes -> goesOn.run());
            out.setMore(rows.isEmpty());
            for (SeriesColumns run : rows.orElse(List.of())) {
                out.addRows(UnsafeByteOperations.unsafeWrap(ColumnsCodec.encode(run)));
            }
        } catch (RuntimeException e) {
            fail(e, out);
        }
    }
}
