package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.wire.Channels;
import java.io.Closeable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Peers over gRPC, at the addresses that the image has. */
public final class GrpcPeers implements Peers, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcPeers.class);

    private record Known(String address, GrpcPeer peer) {}

    private final NodeId self;
    private final Channels channels;
    private final Supplier<ClusterImage> image;
    private final Executor callbacks;
    private final Duration writeTimeout;
    private final Function<ShortCalls.Callee, ShortCalls> shortCalls;
    private final Map<NodeId, Known> peers = new ConcurrentHashMap<>();

    /**
     * @param callbacks runs what follows an answer; it may block
     * @param shortCalls to one peer
     */
    public GrpcPeers(
            NodeId self,
            Channels channels,
            Supplier<ClusterImage> image,
            Executor callbacks,
            Duration writeTimeout,
            Function<ShortCalls.Callee, ShortCalls> shortCalls) {
        this.shortCalls = shortCalls;
        this.self = self;
        this.channels = channels;
        this.image = image;
        this.callbacks = callbacks;
        this.writeTimeout = writeTimeout;
    }

    @Override
    public Peer peer(NodeId node) {
        return known(node);
    }

    private GrpcPeer known(NodeId node) {
        String address = image.get().dataNode(node).map(DataNodeInfo::rpcAddress).orElse("");
        Known known = peers.get(node);
        return known != null && known.address.equals(address)
                ? known.peer
                : peers.compute(node, (id, before) -> at(address, id, before)).peer;
    }

    private Known at(String address, NodeId node, Known before) {
        if (before != null) {
            if (before.address.equals(address)) {
                return before;
            }
            before.peer.close();
        }
        return new Known(address, open(node, address));
    }

    private GrpcPeer open(NodeId node, String address) {
        return new GrpcPeer(self, node, address, channels, callbacks, writeTimeout, shortCalls);
    }

    /**
     * Keeps a connection for short calls to each peer that answers, so that a query after a pause
     * need not go over gRPC, and closes those to nodes that were removed. To be called several
     * times a minute; it waits for the peers.
     */
    public void keepConnected(PeerHealth health, Scheduler timers) {
        for (NodeId node : peers.keySet()) {
            if (image.get().removedNode(node).isPresent()) {
                Optional.ofNullable(peers.remove(node)).ifPresent(known -> known.peer.close());
            }
        }
        for (DataNodeInfo node : image.get().dataNodes()) {
            if (!node.id().equals(self) && health.live(node.id())) {
                try {
                    known(node.id()).keepConnected(timers);
                } catch (PeerException e) {
                    LOG.debug("no short call to node {}", node.id(), e);
                }
            }
        }
    }

    @Override
    public void close() {
        peers.values().forEach(known -> known.peer.close());
    }
}
