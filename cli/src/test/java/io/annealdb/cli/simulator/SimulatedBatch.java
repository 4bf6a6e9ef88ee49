package io.annealdb.cli.simulator;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.Question;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * One call for several shards, over the simulated network. As in a real one, the request is
 * answered in the order of the shards, and silence ends it for all that are left.
 */
final class SimulatedBatch implements Peer.Batch {
    private final Peer peer;
    private final Object request;
    private final Deque<ShardId> left;
    private PeerException broken;

    SimulatedBatch(Peer peer, Object request, List<ShardId> inOrder) {
        this.peer = peer;
        this.request = request;
        this.left = new ArrayDeque<>(inOrder);
    }

    @Override
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        return answer(shard, question, asItIs, () -> peer.ask(shard, question, asItIs, holding));
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        return answer(shard, scan, asItIs, () -> peer.scan(shard, scan, asItIs));
    }

    private <A> A answer(ShardId shard, Object asked, boolean asItIs, Supplier<A> call) {
        if (asItIs || asked != request || !left.contains(shard)) {
            return call.get();
        }
        if (broken != null) {
            throw broken;
        }
        if (!left.remove().equals(shard)) {
            close();
        }
        try {
            return call.get();
        } catch (PeerException e) {
            broken = e.isSilence() ? e : null;
            throw e;
        }
    }

    @Override
    public boolean hasFailed() {
        return broken != null;
    }

    @Override
    public void close() {
        left.clear();
    }
}
