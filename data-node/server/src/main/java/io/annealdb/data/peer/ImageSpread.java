package io.annealdb.data.peer;

import io.annealdb.data.image.ClusterView;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Waits until the other data nodes have a change of the metadata. A client's next request may reach
 * any node, and nodes answer from their own image: so the rare change waits, and no read asks meta.
 *
 * <p>The change stands whatever peers answer. One that is late delays one change by {@link
 * #TIMEOUT}, and is not waited for again until it has been in time, or away and back. Any thread
 * may use it.
 */
public final class ImageSpread {
    public static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final NodeId self;
    private final ClusterView cluster;
    private final Peers peers;
    private final PeerHealth health;

    /** The last call to each peer that was late; one at a time is under way. */
    private final Map<NodeId, CompletableFuture<Boolean>> late = new ConcurrentHashMap<>();

    public ImageSpread(NodeId self, ClusterView cluster, Peers peers, PeerHealth health) {
        this.self = self;
        this.cluster = cluster;
        this.peers = peers;
        this.health = health;
        health.onReturn(late::remove);
    }

    /** Completes once each live peer has this version or is late; never fails. */
    public CompletableFuture<Void> await(long version) {
        List<CompletableFuture<Boolean>> awaited = new ArrayList<>();
        for (DataNodeInfo node : cluster.image().dataNodes()) {
            NodeId peer = node.id();
            if (peer.equals(self) || !health.live(peer)) {
                continue;
            }
            CompletableFuture<Boolean> last = late.get(peer);
            if (last == null || last.getNow(false)) {
                late.remove(peer);
                awaited.add(askAndNoteIfLate(peer, version));
            } else if (last.isDone()) {
                late.put(peer, peers.peer(peer).awaitImage(version));
            }
        }
        return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Boolean> askAndNoteIfLate(NodeId peer, long version) {
        CompletableFuture<Boolean> call = peers.peer(peer).awaitImage(version);
        return call.whenComplete((inTime, never) -> {
            if (!inTime) {
                late.put(peer, call);
            }
        });
    }
}
