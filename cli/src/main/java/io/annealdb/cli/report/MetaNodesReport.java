package io.annealdb.cli.report;

import io.annealdb.proto.ChangeMembersReply;
import java.util.List;

/**
 * The meta nodes after one was added or removed.
 *
 * @param name the one that it was about
 */
public record MetaNodesReport(String name, List<Member> metaNodes) {
    /** A meta node that votes. */
    public record Member(String name, String operatorAddress, String raftAddress) {}

    public MetaNodesReport {
        metaNodes = List.copyOf(metaNodes);
    }

    public static MetaNodesReport of(ChangeMembersReply reply) {
        return new MetaNodesReport(
                reply.getName(),
                reply.getMembersList().stream()
                        .map(node ->
                                new Member(
                                        node.getName(),
                                        node.getOperatorAddress(),
                                        node.getRaftAddress()))
                        .toList());
    }
}
