package io.annealdb.cli.report;

import io.annealdb.cli.connect.NodeNames;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.RelocationDecisions;
import io.annealdb.image.placement.Relocation;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.proto.Rebalance;
import io.annealdb.proto.StatusReply;
import java.util.List;

/** What a rebalance would move now. */
public record RebalanceReport(List<Move> moves) {
    /**
     * One copy.
     *
     * @param from null: the shard gets one owner more
     * @param to null: one fewer
     */
    public record Move(long shard, String database, String from, String to) {}

    /**
     * @param removeExtra whether shards with more owners than their policy wants lose one
     */
    public static RebalanceReport of(ClusterImage image, StatusReply status, boolean removeExtra) {
        Rebalance.Builder asked = Rebalance.newBuilder().setRemoveExtra(removeExtra);
        for (NodeLivenessProto node : status.getNodesList()) {
            if (!node.getState().equals("dead")) {
                asked.addLiving(node.getNodeId());
            }
            if (node.getRefusesWrites()) {
                asked.addFull(node.getNodeId());
            }
        }
        return new RebalanceReport(
                RelocationDecisions.balance(image, asked.build()).stream()
                        .map(move -> named(image, move))
                        .toList());
    }

    private static Move named(ClusterImage image, Relocation.Move move) {
        return new Move(
                move.shard().value(),
                image.shard(move.shard()).orElseThrow().database().name(),
                move.from().map(node -> NodeNames.of(image, node)).orElse(null),
                move.to().map(node -> NodeNames.of(image, node)).orElse(null));
    }
}
