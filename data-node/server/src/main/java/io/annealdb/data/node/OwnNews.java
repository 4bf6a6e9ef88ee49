package io.annealdb.data.node;

import com.codahale.metrics.Meter;
import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.data.gossip.Rumour;
import io.annealdb.data.gossip.Rumour.Kind;
import io.annealdb.data.gossip.Rumour.Subject;
import io.annealdb.data.gossip.RumourMill;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.proto.NodeLoadProto;
import io.annealdb.proto.NodeRootsProto;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node tells of itself by gossip, and only when there is something new to say. Any thread
 * may ask; nobody waits for the sums of shards but the one that makes them.
 */
final class OwnNews {
    private static final Logger LOG = LoggerFactory.getLogger(OwnNews.class);

    /** A root takes eight bytes, and the step to its shard's number less than five. */
    private static final int ROOTS_MAX = 5_000;

    /** A load that moved less is not worth a message to every node. */
    private static final double WORTH_TELLING = 0.1;

    /** A shard without a new stamp for so long rests. */
    private static final long RESTS_HLC = Stamp.hlcOf(1_000, 0);

    /** Of its time a node spends one part in so many on these sums: a large shard can take long. */
    private static final int SUMMING_SHARE = 10;

    private final NodeId self;
    private final LongSupplier clock;
    private final Engine engine;
    private final Meter points;
    private final LongSupplier hintBytes;
    private NodeLoadProto loadTold = NodeLoadProto.getDefaultInstance();
    private long said;

    /** Held by the one that sums up; what follows it is guarded by it. */
    private final AtomicBoolean summing = new AtomicBoolean();

    private byte[] rootsTold = new byte[0];
    private long restsUntil;

    /**
     * @param clock the node's hybrid clock: it goes on rising when the node starts again, whether
     *     meta has counted that start or not
     * @param points marks each point that a client wrote through this node
     */
    OwnNews(NodeId self, LongSupplier clock, Engine engine, Meter points, LongSupplier hintBytes) {
        this.self = self;
        this.clock = clock;
        this.engine = engine;
        this.points = points;
        this.hintBytes = hintBytes;
    }

    private synchronized Rumour say(Kind kind, byte[] body) {
        said = Math.max(said + 1, clock.getAsLong());
        return new Rumour(Subject.of(kind, self), said, body);
    }

    synchronized Optional<Rumour> load() {
        List<Shard> shards = engine.loadedShards();
        NodeLoadProto now =
                NodeLoadProto.newBuilder()
                        .setPointsPerSecond(points.getOneMinuteRate())
                        .setShardBytes(shards.stream().mapToLong(Shard::bytes).sum())
                        .setHintBytes(hintBytes.getAsLong())
                        .setShards(shards.size())
                        .build();
        boolean moved =
                moved(loadTold.getPointsPerSecond(), now.getPointsPerSecond())
                        || moved(loadTold.getShardBytes(), now.getShardBytes())
                        || moved(loadTold.getHintBytes(), now.getHintBytes())
                        || loadTold.getShards() != now.getShards();
        if (!moved) {
            return Optional.empty();
        }
        loadTold = now;
        return Optional.of(say(Kind.LOAD, now.toByteArray()));
    }

    private static boolean moved(double before, double now) {
        return Math.abs(now - before) > WORTH_TELLING * Math.max(1, Math.max(now, before));
    }

    /**
     * Sums up all whole shards that rest: one that is being written to differs from its copies
     * anyway, and would be summed anew each time.
     *
     * @param tell gets the short roots, if they are others than before
     * @return the same by shard; empty while others sum up, or if that took so long last time that
     *     it is not due yet
     */
    Optional<Map<ShardId, Long>> roots(Consumer<Rumour> tell) {
        if (!summing.compareAndSet(false, true)) {
            return Optional.empty();
        }
        try {
            long begun = clock.getAsLong();
            if (Long.compareUnsigned(begun, restsUntil) < 0) {
                return Optional.empty();
            }
            Map<ShardId, Long> roots = sumUp(tell);
            long now = clock.getAsLong();
            restsUntil = now + SUMMING_SHARE * (now - begun);
            return Optional.of(roots);
        } finally {
            summing.set(false);
        }
    }

    private Map<ShardId, Long> sumUp(Consumer<Rumour> tell) {
        Map<ShardId, Long> roots = new HashMap<>();
        List<Shard> shards =
                engine.loadedShards().stream()
                        .filter(shard -> shard.health() == ShardHealth.WHOLE && rests(shard))
                        .toList();
        Map<ShardId, Stamp> written = new HashMap<>();
        for (Shard shard : shards) {
            try {
                roots.put(shard.spec().id(), shard.root().folded());
                written.put(shard.spec().id(), shard.highestStamp());
            } catch (IOException | UncheckedIOException | DamagedException e) {
                LOG.debug("the root of shard {} is not gossiped", shard.spec().id(), e);
            }
        }
        byte[] body = encodeRoots(roots, written);
        if (!Arrays.equals(body, rootsTold)) {
            rootsTold = body;
            tell.accept(say(Kind.ROOTS, body));
        }
        return roots;
    }

    /** Of as many shards as surely fit: those that were written last. */
    static byte[] encodeRoots(Map<ShardId, Long> roots, Map<ShardId, Stamp> written) {
        List<ShardId> chosen =
                written.entrySet().stream()
                        .sorted(
                                Map.Entry.<ShardId, Stamp>comparingByValue()
                                        .thenComparing(Map.Entry.comparingByKey())
                                        .reversed())
                        .limit(ROOTS_MAX)
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        NodeRootsProto.Builder out = NodeRootsProto.newBuilder();
        long before = 0;
        for (ShardId id : chosen) {
            out.addShardIds(id.value() - before).addRoots(roots.get(id));
            before = id.value();
        }
        return out.build().toByteArray();
    }

    private boolean rests(Shard shard) {
        return Long.compareUnsigned(shard.highestStamp().hlc() + RESTS_HLC, clock.getAsLong()) <= 0;
    }

    static Map<NodeId, Map<ShardId, Long>> rootsHeard(RumourMill mill, List<NodeId> nodes) {
        Map<NodeId, Map<ShardId, Long>> heard = new HashMap<>();
        for (NodeId node : nodes) {
            mill.about(Subject.of(Kind.ROOTS, node))
                    .ifPresent(rumour -> heard.put(node, decodeRoots(rumour.body())));
        }
        return heard;
    }

    static Map<ShardId, Long> decodeRoots(byte[] body) {
        Map<ShardId, Long> roots = new HashMap<>();
        try {
            NodeRootsProto told = NodeRootsProto.parseFrom(body);
            long id = 0;
            int count = Math.min(told.getShardIdsCount(), told.getRootsCount());
            for (int i = 0; i < count; i++) {
                id += told.getShardIds(i);
                roots.put(new ShardId(id), told.getRoots(i));
            }
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LOG.warn("A rumour of roots cannot be read: {}", e.getMessage());
        }
        return roots;
    }

    static Optional<NodeLoadProto> loadHeard(RumourMill mill, NodeId node) {
        return mill.about(Subject.of(Kind.LOAD, node))
                .flatMap(rumour -> {
                    try {
                        return Optional.of(NodeLoadProto.parseFrom(rumour.body()));
                    } catch (InvalidProtocolBufferException e) {
                        return Optional.empty();
                    }
                });
    }
}
