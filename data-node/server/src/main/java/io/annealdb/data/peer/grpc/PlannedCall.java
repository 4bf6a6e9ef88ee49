package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.grpc.SentFields.Known;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ShardTotals;
import io.annealdb.query.exec.Question;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A planned question to one peer, as a message, and what is made of the reply. */
final class PlannedCall {
    private final Question.Planned question;
    private final SentFields received;
    private final Map<Long, Known> known = new HashMap<>();
    private final PlannedRequest request;

    /**
     * @param received the fields that this peer has sent
     */
    PlannedCall(List<ShardId> shards, Question.Planned question, SentFields received) {
        this.question = question;
        this.received = received;
        PlannedRequest.Builder out = PlannedMessages.encode(shards, question);
        for (ShardId shard : shards) {
            Known fields = received.of(shard.value(), question.measurement());
            out.addShardIds(shard.value()).addKnownFields(fields == null ? 0 : fields.number());
            if (fields != null) {
                known.put(shard.value(), fields);
            }
        }
        this.request = out.build();
    }

    PlannedRequest request() {
        return request;
    }

    void take(PlannedReply reply, NodeId node, Peer.Answers<Question.PlannedTotals> answers) {
        boolean understood = reply.getExtended() == request.hasExtendedTotals();
        for (ShardTotals each : reply.getShardsList()) {
            ShardId shard = new ShardId(each.getShardId());
            if (each.getFailure() == 0) {
                answers.answered(
                        shard,
                        new Question.PlannedTotals(
                                fields(each),
                                understood
                                        ? PlannedMessages.decode(question, each)
                                        : Optional.empty()));
            } else {
                answers.refused(shard, Failures.peer(node, each.getFailure(), each.getWhy()));
            }
        }
    }

    private Map<String, Set<FieldType>> fields(ShardTotals answer) {
        long number = answer.getFieldsNumber();
        Known before = known.get(answer.getShardId());
        if (before != null && before.number() == number) {
            return before.fields();
        }
        Map<String, Set<FieldType>> fields =
                Map.copyOf(QuestionMessages.decode(answer.getFieldsList()));
        if (number != 0) {
            received.note(answer.getShardId(), question.measurement(), new Known(number, fields));
        }
        return fields;
    }
}
