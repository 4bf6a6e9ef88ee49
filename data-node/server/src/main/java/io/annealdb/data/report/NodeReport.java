package io.annealdb.data.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PeerReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node as the operator sees it.
 *
 * @param id the number that hints and stamps use; null for a meta node, which has none
 * @param kind data or meta
 * @param state alive, suspect, dead or draining
 * @param http where it serves clients; null for a meta node
 * @param rpc where nodes and operators call it
 * @param hintBytes what waits on this node for others
 * @param debts how many it has noted
 * @param behind peers of which it does not know that no hint waits there for it: its copies may
 *     lack acknowledged points; null if there is none, or it does not answer
 * @param gossip what other data nodes say of it; null if nothing
 * @param clockAheadSeconds how far its wall clock is ahead of those of most nodes, negative if
 *     behind; null if it does not say
 * @param version of its program; "older" if it is one that does not say so, null if it does not
 *     answer
 * @param trouble why it takes no writes or no part in the meta log, or what is wrong with its
 *     clock; null if nothing is
 * @param copiesToRepair its copies of shards that are lost or damaged; null if there is none
 */
public record NodeReport(
        Integer id,
        String kind,
        String name,
        String state,
        String http,
        String rpc,
        String zone,
        long hintBytes,
        int debts,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<String> behind,
        @JsonInclude(JsonInclude.Include.NON_NULL) GossipReport gossip,
        @JsonInclude(JsonInclude.Include.NON_NULL) Long clockAheadSeconds,
        String version,
        String trouble,
        @JsonInclude(JsonInclude.Include.NON_NULL) Integer copiesToRepair) {
    /** Of a program that does not tell its version. */
    private static final String OLDER = "older";

    static final String LEADERLESS =
            Advice.of(
                            "it has no contact to a leader: look at its log and its network",
                            "journalctl -u anneal-meta")
                    .line();

    /** The data nodes of the image. */
    public static List<NodeReport> dataNodes(ClusterSnapshot view) {
        Map<NodeId, Integer> broken = new HashMap<>();
        for (ShardCopies shard : ShardCopies.of(view)) {
            for (ShardCopies.Copy copy : shard.copies()) {
                if (copy.isBroken()) {
                    broken.merge(copy.node(), 1, Integer::sum);
                }
            }
        }
        return view.image().dataNodes().stream()
                .map(node -> of(node, view, broken.get(node.id())))
                .toList();
    }

    /** The meta nodes of the image. */
    public static List<NodeReport> metaNodes(ClusterSnapshot view) {
        return view.image().metaNodes().stream().map(node -> of(node, view)).toList();
    }

    private static NodeReport of(MetaNodeInfo node, ClusterSnapshot view) {
        Optional<PeerReply> said = Optional.ofNullable(view.metaNodes().get(node.name()));
        return new NodeReport(
                null,
                "meta",
                node.name(),
                said.isPresent() ? "alive" : "dead",
                null,
                node.operatorAddress(),
                "",
                0,
                0,
                null,
                null,
                null,
                said.map(PeerReply::getVersion).map(NodeReport::version).orElse(null),
                said.map(NodeReport::trouble).filter(text -> !text.isEmpty()).orElse(null),
                null);
    }

    private static String trouble(PeerReply meta) {
        return meta.getTrouble().isEmpty() && meta.getLeaderless() ? LEADERLESS : meta.getTrouble();
    }

    private static String version(String said) {
        return said.isEmpty() ? OLDER : said;
    }

    private static NodeReport of(DataNodeInfo node, ClusterSnapshot view, Integer broken) {
        Optional<NodeLivenessProto> heard =
                view.meta().stream()
                        .flatMap(meta -> meta.getNodesList().stream())
                        .filter(liveness -> liveness.getNodeId() == node.id().value())
                        .findFirst();
        Optional<NodeStatusReply> said = Optional.ofNullable(view.data().get(node.id()));
        String trouble =
                said.map(NodeStatusReply::getClockTrouble)
                        .or(() -> heard.map(NodeLivenessProto::getClockTrouble))
                        .orElse("");
        return new NodeReport(
                node.id().value(),
                "data",
                node.name(),
                state(node, heard, said.isPresent()),
                node.httpAddress(),
                node.rpcAddress(),
                node.zone(),
                said.map(NodeReport::hintBytes)
                        .or(() -> heard.map(NodeLivenessProto::getHintBytes))
                        .orElse(0L),
                said.map(NodeStatusReply::getDebtsCount)
                        .or(() -> heard.map(NodeLivenessProto::getDebts))
                        .orElse(0),
                said.map(status -> behind(status, view)).orElse(null),
                GossipReport.of(node.id(), view),
                said.filter(NodeStatusReply::hasClockAheadMillis)
                        .map(status -> status.getClockAheadMillis() / 1_000)
                        .orElse(null),
                said.map(NodeStatusReply::getVersion).map(NodeReport::version).orElse(null),
                trouble.isEmpty() ? null : trouble,
                broken);
    }

    private static String state(
            DataNodeInfo node, Optional<NodeLivenessProto> heard, boolean answers) {
        String life = heard.map(NodeLivenessProto::getState).orElse(answers ? "alive" : "dead");
        return node.draining() && life.equals("alive") ? "draining" : life;
    }

    private static List<String> behind(NodeStatusReply status, ClusterSnapshot view) {
        return status.getBehindCount() == 0
                ? null
                : status.getBehindList().stream().map(view::nameOf).toList();
    }

    private static long hintBytes(NodeStatusReply status) {
        return status.getHintsList().stream().mapToLong(HintQueueProto::getBytes).sum();
    }
}
