package io.annealdb.data.query;

import com.google.common.collect.Iterables;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * One question on its way to the owners of some shards: to each peer once for all that are read
 * there, while this node reads its own copies. What an owner refuses goes to the next. For the
 * thread that runs the statement.
 */
final class OwnersInquiry<A> {
    /**
     * Who may be asked.
     *
     * @param own this node's copies
     * @param helpers ask peers, beside the thread that runs a statement
     */
    record Nodes(NodeId self, ShardReads own, Peers peers, Executor helpers) {}

    private final Nodes nodes;
    private final ShardReadings readings;
    private final Question<A> question;
    private final BiConsumer<ShardSource, A> each;

    /** Without an answer, and not asked at the moment. */
    private List<FailoverShardSource> left;

    /** Of the round under way: this node's copies, and shards that have no whole owner. */
    private final List<FailoverShardSource> here = new ArrayList<>();

    private final List<PeersShards<A>> sent = new ArrayList<>();
    private SharedWork<PeersShards<A>> called;

    /**
     * @param taking held while an answer is taken
     */
    private OwnersInquiry(Inquiry<A> inquiry, Nodes nodes, ShardReadings readings, Object taking) {
        this.nodes = nodes;
        this.readings = readings;
        this.question = inquiry.question();
        this.left = Each.map(inquiry.shards(), FailoverShardSource.class::cast);
        this.each =
                (shard, answer) -> {
                    synchronized (taking) {
                        inquiry.each().accept(shard, answer);
                    }
                };
    }

    /**
     * Sends all questions before it waits for any answer; those to one peer on one connection.
     *
     * @param inquiries of each statement that asks
     */
    static void askAll(Map<ShardReadings, List<Inquiry<?>>> inquiries, Nodes nodes) {
        Object taking = new Object();
        List<OwnersInquiry<?>> open = new ArrayList<>();
        inquiries.forEach((readings, some) -> {
            for (Inquiry<?> inquiry : some) {
                open.add(new OwnersInquiry<>(inquiry, nodes, readings, taking));
            }
        });
        while (!open.isEmpty()) {
            try {
                Map<NodeId, PeersShards<?>> lastSent = new HashMap<>();
                for (OwnersInquiry<?> inquiry : open) {
                    inquiry.send(open.size() == 1, lastSent);
                }
                open.forEach(OwnersInquiry::askHere);
                open.forEach(OwnersInquiry::receive);
            } finally {
                open.forEach(OwnersInquiry::endRound);
            }
            open.removeIf(inquiry -> inquiry.left.isEmpty());
        }
    }

    /**
     * @param alone whether the thread has no other question to see to
     * @param lastSent to each peer in this round
     */
    private void send(boolean alone, Map<NodeId, PeersShards<?>> lastSent) {
        Map<NodeId, List<FailoverShardSource>> byOwner = new LinkedHashMap<>();
        for (FailoverShardSource shard : left) {
            NodeId owner = shard.wholeOwner();
            if (owner == null || owner.equals(nodes.self)) {
                here.add(shard);
            } else {
                byOwner.computeIfAbsent(owner, first -> new ArrayList<>()).add(shard);
            }
        }
        left = new ArrayList<>();
        List<Callable<PeersShards<A>>> calls = new ArrayList<>();
        byOwner.forEach((owner, some) -> {
            PeersShards<A> ofPeer = new PeersShards<>(nodes.peers.peer(owner), some, each);
            if (ofPeer.send(question, readings, lastSent.get(owner))) {
                lastSent.put(owner, ofPeer);
                sent.add(ofPeer);
            } else {
                calls.add(() -> ofPeer.ask(question, readings));
            }
        });
        called = new SharedWork<>(calls);
        boolean idle = alone && here.isEmpty() && sent.isEmpty();
        for (int helper = idle ? 1 : 0; helper < calls.size(); helper++) {
            nodes.helpers.execute(called::help);
        }
    }

    private void askHere() {
        Set<ShardId> answered = new HashSet<>();
        if (question instanceof Question.Merged<A> merged && here.size() > 1) {
            List<ShardId> ids =
                    Each.map(
                            Each.filter(here, shard -> nodes.self.equals(shard.wholeOwner())),
                            FailoverShardSource::id);
            nodes.own
                    .askMerged(ids, merged.names().ofShards(here.size()), readings.query()::check)
                    .ifPresent(union -> {
                        answered.addAll(union.shards());
                        each.accept(here.get(0), union.answer());
                    });
        }
        for (FailoverShardSource shard : here) {
            if (!answered.contains(shard.id())) {
                each.accept(shard, shard.ask(question));
            }
        }
    }

    private void receive() {
        sent.forEach(ofPeer -> ofPeer.receive(readings));
        for (PeersShards<A> ofPeer : Iterables.concat(sent, called.finish())) {
            left.addAll(ofPeer.refused());
        }
    }

    private void endRound() {
        sent.forEach(PeersShards::close);
        sent.clear();
        here.clear();
    }
}
