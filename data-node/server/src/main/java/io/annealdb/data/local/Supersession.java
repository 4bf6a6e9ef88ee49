package io.annealdb.data.local;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import java.util.Optional;

/**
 * Detects that this process was removed or replaced while it was frozen or partitioned: what it
 * stored would be lost, and what it read stale. One thread at a time follows images; any may ask.
 */
final class Supersession {
    private final NodeId self;
    private final String folderId;
    private final String rpcAddress;

    /** Until then the image may have the address of an earlier start. */
    private boolean registeredHere;

    private volatile Optional<String> why = Optional.empty();

    Supersession(NodeId self, String folderId, String rpcAddress) {
        this.self = self;
        this.folderId = folderId;
        this.rpcAddress = rpcAddress;
    }

    /** Empty while it is a member. */
    Optional<String> why() {
        return why;
    }

    void follow(ClusterImage image) {
        if (image.removedNode(self).isPresent()) {
            why =
                    Optional.of(
                            "node "
                                    + self
                                    + " was removed from the cluster: no other node takes its calls. Stop it;"
                                    + " with an empty data-dir it may join again.");
        } else {
            why = image.dataNode(self).flatMap(this::otherProcess);
        }
    }

    private Optional<String> otherProcess(DataNodeInfo node) {
        if (!node.folderId().equals(folderId)) {
            return Optional.of(withAnotherFolder());
        }
        boolean here = node.rpcAddress().equals(rpcAddress);
        registeredHere |= here;
        return registeredHere && !here
                ? Optional.of(secondNode("at " + node.rpcAddress()))
                : Optional.empty();
    }

    String withAnotherFolder() {
        return secondNode("with another data folder");
    }

    private String secondNode(String registered) {
        return "node "
                + self
                + " is registered "
                + registered
                + ": a second node runs under its name. Stop this one, or stop the other and restart this one.";
    }
}
