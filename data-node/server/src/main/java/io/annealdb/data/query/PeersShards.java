package io.annealdb.data.query;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Shards that are read from the same peer, which is asked once for all. Any thread may ask; how the
 * shards stand after it is for the one that runs the statement.
 */
final class PeersShards<A> implements Peer.Answers<A>, AutoCloseable {
    private final Peer peer;
    private final OwnerCalls.Scope scope;
    private final BiConsumer<ShardSource, A> each;
    private final Map<ShardId, FailoverShardSource> open = new LinkedHashMap<>();
    private final Map<FailoverShardSource, PeerException> refusals = new LinkedHashMap<>();
    private Optional<Peer.Sent<A>> sent = Optional.empty();
    private boolean reachableWhenSent;

    /**
     * @param each takes the answers, in the thread that asks
     */
    PeersShards(Peer peer, List<FailoverShardSource> shards, BiConsumer<ShardSource, A> each) {
        this.peer = peer;
        this.scope = FailoverShardSource.callTo(shards);
        this.each = each;
        shards.forEach(shard -> open.put(shard.id(), shard));
    }

    /**
     * Sends the question, if it is a short one.
     *
     * @param before was sent to the same peer, and is received first; null if none is
     * @return whether {@link #receive} is to follow; else {@link #ask} is
     */
    boolean send(Question<A> question, ShardReadings readings, PeersShards<?> before) {
        reachableWhenSent = readings.reachable(peer.node());
        List<ShardId> shards = List.copyOf(open.keySet());
        sent =
                before == null
                        ? peer.send(shards, question)
                        : peer.send(shards, question, before.sent.orElseThrow());
        return sent.isPresent();
    }

    void receive(ShardReadings readings) {
        try {
            if (reachableWhenSent && !readings.reachable(peer.node())) {
                // It was waited for in vain with another question of the same time.
                throw new PeerException(
                        peer.node(), PeerException.Kind.TIMED_OUT, "does not answer");
            }
            scope.call(() -> {
                sent.get().receive(this);
                return null;
            });
            requireAll();
        } catch (PeerException e) {
            List.copyOf(open.keySet()).forEach(shard -> refused(shard, e));
        }
    }

    private void requireAll() {
        if (!open.isEmpty()) {
            throw new PeerException(
                    peer.node(), PeerException.Kind.FAILED, "leaves out " + open.keySet());
        }
    }

    /** Gives up on an answer that was not received. */
    @Override
    public void close() {
        sent.ifPresent(Peer.Sent::close);
    }

    PeersShards<A> ask(Question<A> question, ShardReadings readings) {
        try {
            scope.call(() -> {
                askAll(question, readings);
                return null;
            });
            requireAll();
        } catch (PeerException e) {
            List.copyOf(open.keySet()).forEach(shard -> refused(shard, e));
        }
        return this;
    }

    private void askAll(Question<A> question, ShardReadings readings) {
        List<ShardId> shards = List.copyOf(open.keySet());
        boolean together = shards.size() > 1;
        boolean planned =
                question instanceof ColumnQuestion.Planned
                        || question instanceof ColumnQuestion.PlannedScan;
        if (together || planned) {
            peer.ask(shards, question, this);
            return;
        }
        for (ShardId shard : shards) {
            A answer;
            try {
                answer = readings.counted(holding -> peer.ask(shard, question, false, holding));
            } catch (PeerException e) {
                if (e.isSilence()) {
                    throw e;
                }
                refused(shard, e);
                continue;
            }
            answered(shard, answer);
        }
    }

    @Override
    public void answered(ShardId shard, A answer) {
        each.accept(open.remove(shard), answer);
    }

    @Override
    public void refused(ShardId shard, PeerException why) {
        refusals.put(open.remove(shard), why);
    }

    /**
     * @return the shards of which another owner must be asked
     */
    List<FailoverShardSource> refused() {
        refusals.forEach((shard, why) -> shard.giveUpOn(peer.node(), why));
        return new ArrayList<>(refusals.keySet());
    }
}
