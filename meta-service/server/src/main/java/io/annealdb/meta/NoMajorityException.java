package io.annealdb.meta;

import io.annealdb.proto.PeerReply;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A member with an empty folder has found too few others for a leader. Raft counts no vote of an
 * empty log for one that has entries: such members could only elect one of themselves.
 */
final class NoMajorityException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param peers those that answer with their folders; at least one
     */
    NoMajorityException(MetaNodeConfig config, List<PeerReply> peers, int members) {
        super(
                "The meta node %s has an empty folder, and cluster %s has no leader: of its %d meta nodes only these answer with their folders: %s. Start the others first. If their folders are lost too, start all meta nodes on empty folders, and run: anneal meta recover"
                        .formatted(
                                config.name(),
                                peers.get(0).getClusterId(),
                                members,
                                peers.stream()
                                        .map(PeerReply::getName)
                                        .collect(Collectors.joining(", "))));
    }
}
