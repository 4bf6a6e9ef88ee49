package io.annealdb.data.write;

import io.annealdb.points.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Bounds the calls that wait for each peer, and the heap of their rows. These stay after the client
 * has its answer, for as long as a peer is silent. One peer may take half of the room, and has a
 * little whatever others take. Any thread may use it.
 */
public final class PendingCalls {
    /** Part of the room that each peer has in any case. */
    private static final int OWN_SHARE = 16;

    private static final class Waiting {
        private int calls;
        private long bytes;
    }

    private final int callsMax;
    private final long bytesMax;
    private final Map<NodeId, Waiting> byPeer = new HashMap<>();
    private long bytes;

    /**
     * @param callsMax for each peer
     * @param bytesMax for all together
     */
    public PendingCalls(int callsMax, long bytesMax) {
        this.callsMax = callsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * Counts a call until {@link #end}, if there is room for it.
     *
     * @return why there is none; empty if it is counted
     */
    synchronized Optional<String> begin(NodeId peer, long heapBytes) {
        Waiting waiting = byPeer.computeIfAbsent(peer, first -> new Waiting());
        if (waiting.calls >= callsMax) {
            return Optional.of(callsMax + " writes wait for it already");
        }
        boolean full = waiting.bytes + heapBytes > bytesMax / 2 || bytes + heapBytes > bytesMax;
        if (full && waiting.bytes > bytesMax / OWN_SHARE) {
            return Optional.of(waiting.bytes + " bytes of writes wait for it already");
        }
        waiting.calls++;
        waiting.bytes += heapBytes;
        bytes += heapBytes;
        return Optional.empty();
    }

    synchronized void end(NodeId peer, long heapBytes) {
        Waiting waiting = byPeer.get(peer);
        waiting.calls--;
        waiting.bytes -= heapBytes;
        bytes -= heapBytes;
    }
}
