package io.annealdb.meta;

import io.annealdb.meta.log.RaftLog.Member;
import io.annealdb.proto.PeerReply;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Which Raft group a meta node takes part in, from its folder and from what its peers say before it
 * opens a log:
 *
 * <pre>
 *   folder of a named cluster ──── its group; an end, if its members say that it was removed
 *   else: a peer has a cluster ─── its group: as a member again if there can be a leader, or
 *                                  waiting to be added
 *         nobody has one ───────── the group that the configured peers found
 * </pre>
 *
 * @param mark for the folder, whose it is
 * @param members of the group, as far as they are known; none if this node waits to be added
 */
record GroupSearch(FolderMark mark, List<Member> members) {
    /**
     * @param known the folder's mark, if it has one
     * @param peers what the other meta nodes of the configuration answered
     * @throws IOException if the node cannot start so, with a line for the operator
     */
    static GroupSearch of(
            MetaNodeConfig config, Optional<FolderMark> known, Collection<PeerReply> peers)
            throws IOException {
        if (known.isPresent()) {
            known.get().checkName(config);
            if (!known.get().cluster().isEmpty()) {
                if (known.get().removed() || isRemoved(config, known.get().group(), peers)) {
                    throw new IOException(removed(config, known.get().cluster()));
                }
                return new GroupSearch(known.get(), configured(config));
            }
        }
        List<PeerReply> ofClusters =
                peers.stream()
                        .filter(peer -> !peer.getGroup().isEmpty())
                        .filter(peer -> !peer.getClusterId().isEmpty())
                        .toList();
        if (!ofClusters.isEmpty()) {
            return joining(
                    config,
                    ofClusters,
                    peers.stream().filter(GroupSearch::isOfFirstRelease).count());
        }
        if (known.isPresent()) {
            known.get().checkPeers(config);
            return new GroupSearch(known.get(), configured(config));
        }
        return new GroupSearch(FolderMark.founding(config), configured(config));
    }

    /** It says nothing of itself, and may well have its folder. */
    private static boolean isOfFirstRelease(PeerReply peer) {
        return peer.getGroup().isEmpty();
    }

    private static GroupSearch joining(MetaNodeConfig config, List<PeerReply> peers, long older)
            throws IOException {
        List<String> groups = peers.stream().map(PeerReply::getGroup).distinct().toList();
        if (groups.size() > 1) {
            throw new IOException(
                    "[meta] peers names meta nodes of different clusters: "
                            + peers.stream()
                                    .map(peer -> peer.getName() + " of " + peer.getClusterId())
                                    .collect(Collectors.joining(", "))
                            + ". Name those of one.");
        }
        UUID group = UUID.fromString(groups.get(0));
        List<Member> members =
                peers.stream()
                        .map(GroupSearch::members)
                        .filter(known -> named(known, config.name()))
                        .findFirst()
                        .orElse(List.of());
        if (peers.stream().allMatch(PeerReply::getLeaderless)
                && peers.size() + older <= members.size() / 2) {
            throw new NoMajorityException(config, peers, members.size());
        }
        return new GroupSearch(FolderMark.joining(config, group), members);
    }

    /**
     * Whether this node may not take part in its group any more, as far as anybody knows.
     *
     * @param peers what other meta nodes answered
     */
    static boolean isRemoved(MetaNodeConfig config, UUID group, Collection<PeerReply> peers) {
        return peers.stream()
                .filter(peer -> peer.getGroup().equals(group.toString()))
                .filter(peer -> peer.getMembersCount() > 0 && !peer.getLeaderless())
                .anyMatch(peer -> !named(members(peer), config.name()));
    }

    /** What the operator of a removed node reads. */
    static String removed(MetaNodeConfig config, String cluster) {
        return "The meta node %s was removed from cluster %s. To add it again, set [meta] dir to an empty folder, start it, and run: anneal meta add %s"
                .formatted(config.name(), cluster, config.self().operatorAddress());
    }

    private static boolean named(List<Member> members, String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }

    private static List<Member> members(PeerReply peer) {
        return peer.getMembersList().stream()
                .map(member -> new Member(member.getName(), member.getRaftAddress()))
                .toList();
    }

    private static List<Member> configured(MetaNodeConfig config) {
        return config.peers().stream()
                .map(peer -> new Member(peer.name(), peer.raftAddress()))
                .toList();
    }
}
