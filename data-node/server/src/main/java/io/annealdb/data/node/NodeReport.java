package io.annealdb.data.node;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.hint.Debt;
import io.annealdb.data.hint.QueueStatus;
import io.annealdb.data.peer.PeerWatch;
import io.annealdb.data.write.UnderWay;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.DebtProto;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PendingWritesReply;
import io.annealdb.proto.ShardRootProto;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.wire.BuildVersion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node tells of itself: to operators in full, to meta each second in short. */
final class NodeReport {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReport.class);

    private final NodeId self;
    private final DataNodeConfig config;
    private final CoordinatorClock clock;
    private final WallClock wall;
    private final OwnDisk disk;
    private final WriteParts writes;
    private final Engine engine;
    private final Predicate<ShardId> filling;
    private final RootsInTime roots;
    private final PeerWatch watch;
    private final Gossip gossip;

    /**
     * @param filling whether a copy here is being filled, so that nobody need repair it
     */
    NodeReport(
            NodeId self,
            DataNodeConfig config,
            CoordinatorClock clock,
            WallClock wall,
            OwnDisk disk,
            WriteParts writes,
            Engine engine,
            Predicate<ShardId> filling,
            RootsInTime roots,
            PeerWatch watch,
            Gossip gossip) {
        this.self = self;
        this.config = config;
        this.clock = clock;
        this.wall = wall;
        this.disk = disk;
        this.writes = writes;
        this.engine = engine;
        this.filling = filling;
        this.roots = roots;
        this.watch = watch;
        this.gossip = gossip;
    }

    NodeStatusReply status() {
        NodeStatusReply.Builder out =
                NodeStatusReply.newBuilder()
                        .setNodeId(self.value())
                        .setName(config.node().name())
                        .setVersion(BuildVersion.text())
                        .setHttpLogin(config.http().accounts().enabled())
                        .setHttpOpen(Listening.isHttpOpen(config))
                        .setOpenToNodes(Listening.isOpenToNodes(config))
                        .setClockTrouble(trouble())
                        .setClockAheadMillis(wall.ahead().toMillis());
        writes.hints.status().forEach(queue -> out.addHints(encode(queue)));
        writes.debts.debts().forEach(debt -> out.addDebts(encode(debt)));
        roots.all().forEach(out::addShards);
        engine.unopened().forEach((spec, why) -> out.addShards(encode(spec.id(), unopened(why))));
        if (disk.trouble().isEmpty()) {
            aside(engine::orphans, "an orphan, set aside").forEach(out::addShards);
            aside(engine::droppedBytes, "dropped, set aside").forEach(out::addShards);
        }
        watch.behind().forEach(node -> out.addBehind(node.value()));
        out.addAllPeers(gossip.peers());
        return out.build();
    }

    /** What this node coordinates is looked at before its hints: it moves from there to here. */
    PendingWritesReply pendingWrites() {
        UnderWay.Span writing = writes.underWay.span();
        PendingWritesReply.Builder out =
                PendingWritesReply.newBuilder()
                        .setLeast(writing.least())
                        .setHighest(writing.highest());
        writes.hints.status().stream()
                .filter(queue -> queue.bytes() > 0)
                .forEach(queue -> out.addHinted(queue.node().map(NodeId::value).orElse(0)));
        writes.debts.debts().forEach(debt -> out.addDebts(encode(debt)));
        return out.build();
    }

    /**
     * Why the node coordinates no writes, or stores none now, or else what is wrong with its clock,
     * or will be soon.
     */
    private String trouble() {
        String clocks = wall.trouble();
        return Optional.of(disk.trouble())
                .filter(trouble -> !trouble.isEmpty())
                .or(engine::writeRefusal)
                .or(() -> clocks.isEmpty() ? engine.warning() : Optional.of(clocks))
                .orElse("");
    }

    private static ShardRootProto encode(ShardId shard, OwnerRoot root) {
        return RootsCodec.encode(shard, root);
    }

    private OwnerRoot unopened(String why) {
        ShardRoot untold = ShardRoot.untold(self.value());
        return new OwnerRoot(self, ReplicaHealth.DAMAGED, untold, 0, 0, why);
    }

    private interface Sizes {
        Map<ShardId, Long> get() throws IOException;
    }

    /** Copies that nothing reads. */
    private List<ShardRootProto> aside(Sizes sizes, String why) {
        try {
            return sizes.get().entrySet().stream()
                    .map(each -> encode(each.getKey(), unread(each.getValue(), why)))
                    .toList();
        } catch (IOException e) {
            LOG.warn("What was set aside cannot be measured: {}", e.getMessage());
            return List.of();
        }
    }

    private OwnerRoot unread(long bytes, String why) {
        return new OwnerRoot(self, ReplicaHealth.UNKNOWN, ShardRoot.EMPTY, bytes, 0, why);
    }

    /**
     * @param wallMillis what this node's own wall clock shows
     */
    HeartbeatRequest heartbeat(ClusterImage image, long wallMillis) {
        String diskTrouble = disk.trouble();
        HeartbeatRequest.Builder out =
                HeartbeatRequest.newBuilder()
                        .setNodeId(self.value())
                        .setIncarnation(clock.incarnation())
                        .setImageVersion(image.version())
                        .setKnown(HistoryCodec.encode(image.point()))
                        .setWallClock(wallMillis)
                        .setReadsCutGroups(true)
                        .setClosed(writes.closedStamp.now())
                        .setClockTrouble(diskTrouble.isEmpty() ? wall.trouble() : diskTrouble)
                        .setDiskUnresponsive(disk.isUnresponsive())
                        .setRefusesWrites(
                                engine.refusesWrites()
                                        || disk.isStalled()
                                        || disk.failure().isPresent());
        writes.hints.status().forEach(queue -> out.addHints(encode(queue)));
        writes.debts.debts().forEach(debt -> out.addDebts(encode(debt)));
        for (Shard shard : engine.loadedShards()) {
            if (shard.health() != ShardHealth.WHOLE && !filling.test(shard.spec().id())) {
                out.addTroubled(RootsInTime.withoutRoot(shard));
            }
        }
        out.addAllSuspected(
                gossip.peers().stream()
                        .flatMap(peer -> peer.getUnequalShardsList().stream())
                        .distinct()
                        .toList());
        return out.build();
    }

    private static HintQueueProto encode(QueueStatus queue) {
        return HintQueueProto.newBuilder()
                .setForNode(queue.node().map(NodeId::value).orElse(0))
                .setBytes(queue.bytes())
                .setPoints(queue.points())
                .setOldest(queue.oldestMillis())
                .setState(queue.state())
                .setAsideBytes(queue.aside().bytes())
                .setAsidePoints(queue.aside().points())
                .build();
    }

    private static DebtProto encode(Debt debt) {
        return DebtProto.newBuilder()
                .setShardId(debt.shard().value())
                .setForNode(debt.owner().value())
                .setStart(debt.minTime())
                .setEnd(debt.maxTime())
                .setWhy(debt.why().text())
                .setAt(debt.atMillis())
                .build();
    }
}
