package io.annealdb.data.node;

import io.annealdb.data.hint.DebtLedger;
import io.annealdb.data.hint.HintQueues;
import io.annealdb.data.hint.HintSender;
import io.annealdb.data.hint.HintStore;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.BoundedIntake;
import io.annealdb.data.local.LocalWrites;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.PeerWatch;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.repair.Adoption;
import io.annealdb.data.write.ClusterDeleteWriter;
import io.annealdb.data.write.ClusterPointsWriter;
import io.annealdb.data.write.OwnerLink;
import io.annealdb.data.write.PendingCalls;
import io.annealdb.data.write.UnassignedPoints;
import io.annealdb.data.write.UnderWay;
import io.annealdb.data.write.WriteCounters;
import io.annealdb.data.write.WriteMeans;
import io.annealdb.points.NodeId;
import java.io.Closeable;
import java.io.IOException;

/**
 * How points and deletes get into a node's own copies, and through it into the cluster.
 *
 * <pre>
 *   HintQueues ─▶ ClosedStamp ─▶ HintStore ─▶ LocalWrites ─▶ OwnerLink ─┬─▶ HintSender
 *                                                                       └─▶ points, deletes
 * </pre>
 */
final class WriteParts implements Closeable {
    private static final long PENDING_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    /** As much as a coordinator with the same heap has under way to one owner. */
    private static final long INTAKE_BYTES_MAX = PENDING_BYTES_MAX / 2;

    final DebtLedger debts;
    final HintQueues queues;
    final UnderWay underWay;
    final ClosedStamp closedStamp;
    final BoundedIntake intake;
    final HintSender hints;
    final WriteCounters counters;
    final ClusterPointsWriter points;
    final ClusterDeleteWriter deletes;

    WriteParts(
            NodeSurroundings around,
            NodeId self,
            ImageCache images,
            CoordinatorClock coordinator,
            Peers peers,
            PeerHealth health,
            PeerWatch watch,
            OwnedShards shards,
            Adoption adoption)
            throws IOException {
        DataNodeConfig config = around.config();
        debts = DebtLedger.open(around.directory());
        queues =
                new HintQueues(
                        around.directory(),
                        config.hintedHandoff(),
                        config.data().limits(),
                        images,
                        debts,
                        around.clock()::confirmed,
                        around.metrics());
        underWay = new UnderWay(coordinator);
        closedStamp = new ClosedStamp(underWay, queues::leastHlc);
        closedStamp.resume(coordinator.now() == 0 ? 0 : coordinator.close());
        HintStore missed =
                new HintStore(
                        config.hintedHandoff(),
                        queues,
                        debts,
                        closedStamp,
                        images,
                        around.clock()::confirmed,
                        around.metrics());
        LocalWrites own =
                new LocalWrites(
                        self,
                        images,
                        shards,
                        around.engine(),
                        around.hybrid(),
                        around.disk(),
                        adoption::liftIfOver,
                        missed);
        intake = new BoundedIntake(own, around.disk(), INTAKE_BYTES_MAX);
        OwnerLink link =
                new OwnerLink(
                        self,
                        own,
                        peers,
                        health,
                        around.disk()::hangs,
                        around.engine()::isPending,
                        watch::lookBriefly,
                        new PendingCalls(config.cluster().writesPendingMax(), PENDING_BYTES_MAX),
                        around.scheduler()::beside);
        hints =
                new HintSender(
                        config.hintedHandoff(),
                        queues,
                        missed,
                        new UnassignedPoints(images, link, missed, around.clock()::confirmed),
                        new HintSender.Surroundings(
                                peers,
                                health,
                                images,
                                around.clock()::confirmed,
                                around.random(),
                                around.scheduler(),
                                around.metrics()));
        counters = WriteCounters.in(around.metrics(), around.steady());
        WriteMeans means =
                new WriteMeans(
                        images,
                        link,
                        coordinator,
                        underWay,
                        missed,
                        around.scheduler(),
                        config.cluster().writeTimeout(),
                        counters);
        points =
                new ClusterPointsWriter(
                        images,
                        health,
                        new ImageSpread(self, images, peers, health),
                        around.clock()::confirmed,
                        means,
                        () -> shards.superseded().or(around.engine()::writeRefusal));
        deletes = new ClusterDeleteWriter(images, means, around.steady(), shards::superseded);
    }

    @Override
    public void close() throws IOException {
        hints.close();
        queues.close();
        debts.close();
    }
}
