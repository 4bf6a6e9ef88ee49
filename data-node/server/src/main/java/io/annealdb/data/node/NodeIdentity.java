package io.annealdb.data.node;

import io.annealdb.points.NodeId;
import io.annealdb.points.time.ClusterTime;
import io.annealdb.points.time.HybridClock;
import io.annealdb.proto.Envelope;
import io.annealdb.wire.ClientRequest;
import io.annealdb.wire.Identity;
import io.grpc.Status;
import java.util.Optional;

/**
 * What this node says of itself with every message, and what it learns from those of others: their
 * clock, that they live, that there is a newer image. Before it has joined, it names no cluster and
 * no number, and hears clocks alone.
 */
public final class NodeIdentity implements Identity {
    /** What a node is once it belongs to a cluster. */
    public interface Membership {
        String clusterId();

        NodeId node();

        int incarnation();

        long imageVersion();

        /** Whether meta has removed a node for good. */
        boolean removed(NodeId peer);

        /** A peer has called or answered. */
        void heard(NodeId peer);

        void heardOfImage(long version);
    }

    private final HybridClock clock;
    private final ClusterTime time;
    private volatile Optional<Membership> membership = Optional.empty();

    public NodeIdentity(HybridClock clock, ClusterTime time) {
        this.clock = clock;
        this.time = time;
    }

    public void joined(Membership as) {
        membership = Optional.of(as);
    }

    @Override
    public Envelope outgoing() {
        Envelope.Builder out =
                Envelope.newBuilder()
                        .setProtocolVersion(PROTOCOL_VERSION)
                        .setClock(clock.now())
                        .setWall(time.wallMillis());
        membership.ifPresent(as ->
                out.setClusterId(as.clusterId())
                        .setNodeId(as.node().value())
                        .setIncarnation(as.incarnation())
                        .setImageVersion(as.imageVersion()));
        return ClientRequest.mark(out).build();
    }

    /** What it may still send or hint was given up when it was removed (rules.md R1). */
    private static void refuseRemoved(Membership as, NodeId peer) {
        if (as.removed(peer)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "Node "
                                    + peer
                                    + " was removed from the cluster. Stop it, and start it with an"
                                    + " empty data-dir if it is to join again.")
                    .asRuntimeException();
        }
    }

    @Override
    public void incoming(Envelope envelope) {
        Identity.refuseForeign(envelope, membership.map(Membership::clusterId).orElse(""));
        Optional<Membership> as = membership;
        if (as.isPresent() && envelope.getNodeId() != 0) {
            NodeId peer = new NodeId(envelope.getNodeId());
            refuseRemoved(as.get(), peer);
            as.get().heard(peer);
            time.received(ClusterTime.Kind.DATA, peer.toString(), envelope.getWall());
        }
        if (!envelope.getMetaNode().isEmpty()) {
            time.received(ClusterTime.Kind.META, envelope.getMetaNode(), envelope.getWall());
        }
        hear(envelope);
        as.ifPresent(known -> known.heardOfImage(envelope.getImageVersion()));
    }

    /** A node that does not say what its wall clock shows may have been misled by that. */
    private void hear(Envelope envelope) {
        if (envelope.getWall() != 0) {
            clock.follow(envelope.getClock());
        } else {
            clock.hear(envelope.getClock());
        }
    }
}
