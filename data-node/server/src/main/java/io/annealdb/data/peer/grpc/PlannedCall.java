package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.Peer;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ShardTotals;
import io.annealdb.query.exec.ColumnQuestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A planned question to one peer, as a message, and what is made of the reply. */
final class PlannedCall {
    private final ColumnQuestion.Planned question;
    private final ReceivedFields.Call sets;
    private final PlannedRequest request;

    /**
     * @param received the fields that this peer has sent
     */
    PlannedCall(List<ShardId> shards, ColumnQuestion.Planned question, ReceivedFields received) {
        this.question = question;
        this.sets = received.callAbout(question.measurement());
        PlannedRequest.Builder out = PlannedMessages.encode(shards, question);
        shards.forEach(shard -> out.addShardIds(shard.value()));
        this.request = out.setKnown(sets.known()).build();
    }

    PlannedRequest request() {
        return request;
    }

    void take(PlannedReply reply, NodeId node, Peer.Answers<ColumnQuestion.PlannedTotals> answers) {
        boolean understood = reply.getExtended() == request.hasExtendedTotals();
        for (ShardTotals each : reply.getShardsList()) {
            ShardId shard = new ShardId(each.getShardId());
            if (each.getFailure() == 0) {
                answers.answered(
                        shard,
                        new ColumnQuestion.PlannedTotals(
                                fields(each),
                                understood
                                        ? PlannedMessages.decode(question, each)
                                        : Optional.empty()));
            } else {
                answers.refused(shard, Failures.peer(node, each.getFailure(), each.getWhy()));
            }
        }
        sets.keep();
    }

    private Map<String, Set<FieldType>> fields(ShardTotals answer) {
        return sets.fields(
                answer.getFieldsNumber(), () -> ColumnNameMessages.decode(answer.getFieldsList()));
    }
}
