package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.Peer;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.ColumnQuestion.MeasurementColumns;
import io.annealdb.query.exec.Question;
import java.util.List;
import java.util.Optional;

/** A question for names or few rows to one peer, as a message, and what is made of the reply. */
final class NamesCall<A> {
    private final Question<A> question;
    private final NamesOfShardsRequest request;
    private final SharedColumns.Receiver columns = new SharedColumns.Receiver();

    /** Empty unless the question is about the fields of a measurement. */
    private final Optional<ReceivedFields.Call> sets;

    /**
     * @param received the fields that this peer has sent
     */
    NamesCall(List<ShardId> shards, Question<A> question, ReceivedFields received) {
        this.question = question;
        this.sets =
                question instanceof ColumnQuestion<A> asked && !asked.measurement().isEmpty()
                        ? Optional.of(received.callAbout(asked.measurement()))
                        : Optional.empty();
        NamesOfShardsRequest.Builder out = QuestionMessages.encode(shards, question);
        sets.ifPresent(call -> out.setKnown(call.known()));
        this.request = out.build();
    }

    NamesOfShardsRequest request() {
        return request;
    }

    /** Hands on the next answer of the reply. */
    void take(ShardNames reply, NodeId node, Peer.Answers<A> answers) {
        ShardId shard = new ShardId(reply.getShardId());
        if (reply.getFailure() == 0) {
            answers.answered(shard, decode(reply, node));
        } else {
            answers.refused(shard, Failures.peer(node, reply.getFailure(), reply.getWhy()));
        }
    }

    /** After the last answer of the reply. */
    void end() {
        sets.ifPresent(ReceivedFields.Call::keep);
    }

    private A decode(ShardNames reply, NodeId node) {
        try {
            A sent =
                    QuestionMessages.decodeAnswer(
                            question, reply.getNames(), request.getShardIdsCount());
            return columns.complete(question, withFields(sent, reply.getFieldsNumber()), reply);
        } catch (MalformedException e) {
            throw Failures.peer(node, e);
        }
    }

    private A withFields(A sent, long number) {
        if (number == 0 || sets.isEmpty() || !(question instanceof ColumnQuestion<A> asked)) {
            return sent;
        }
        MeasurementColumns listed = asked.columns(sent);
        return asked.withColumns(
                sent,
                new MeasurementColumns(sets.get().fields(number, listed::fields), listed.tags()));
    }
}
