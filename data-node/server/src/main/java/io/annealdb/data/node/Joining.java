package io.annealdb.data.node;

import io.annealdb.data.image.ImageCache;
import io.annealdb.data.node.Registration.Joined;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Stamp;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.HeartbeatRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a data node becomes one of its cluster at each start. Every start is counted, by its own disk
 * or by meta, since stamps name it (rules.md S1).
 */
final class Joining {
    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);
    private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

    private Joining() {}

    /**
     * A node that belongs to the cluster.
     *
     * @param registration tells meta once it is back, if it was away
     * @param outdated whether the folder is older than the node's last life, as far as meta knows
     */
    record Member(Registration registration, Joined joined, boolean outdated) {}

    /**
     * Waits for meta, unless the node has joined before and can go on with its last image.
     *
     * @param folder how the operator knows the data folder
     * @throws StartException if the folder or meta refuses
     * @throws IOException if the start can be counted nowhere
     */
    static Member join(NodeSurroundings around, String folder, ImageCache images)
            throws IOException, InterruptedException {
        DataNodeConfig.Node node = around.config().node();
        Registration registration =
                new Registration(
                        around.directory(),
                        folder,
                        around.meta(),
                        images,
                        around.clock(),
                        new Registration.Self(
                                node.name(),
                                node.zone(),
                                around.rpcAddress(),
                                around.httpAddress(),
                                around.gossipAddress(),
                                around.engine().folderId().toString(),
                                drawStartId(around)));
        Optional<NodeRecord> record =
                Registration.checkFolder(around.directory(), folder, node.name());
        Optional<IOException> uncounted = Optional.empty();
        if (record.isPresent()) {
            record = record.map(NodeRecord::startedAgain);
            try {
                record.get().write(around.directory());
            } catch (IOException e) {
                uncounted = Optional.of(e); // a full disk; meta can count it as well
                record = Optional.empty();
            }
        }
        Optional<Joined> joined = registration.join(record);
        if (joined.isEmpty() && uncounted.isPresent()) {
            throw new IOException(
                    "this start can be counted neither on disk nor by meta, which does not answer: "
                            + uncounted.get().getMessage(),
                    uncounted.get());
        }
        for (int tries = 0; joined.isEmpty(); tries++) {
            if (tries % 10 == 0) {
                LOG.warn(
                        "Node {} waits for meta at {}.",
                        node.name(),
                        around.config().metaServers());
            }
            around.sleeper().sleep(AGAIN_AFTER);
            joined = registration.tryJoin();
        }
        if (!joined.get().countedByMeta()) {
            images.startedWithoutMeta();
        }
        boolean asksMeta = joined.get().countedByMeta() || !around.hybrid().resumed();
        long promised = asksMeta ? resumeAboveOwnPromise(around, joined.get()) : 0;
        boolean outdated = around.hybrid().resumedBelow(promised);
        if (outdated) {
            LOG.warn(
                    "Data folder {} is older than the last life of node {}: it is an old copy, or"
                            + " the node has run on another folder meanwhile. Its shards may miss"
                            + " what was written or deleted until {}. Where there are other owners"
                            + " these are read until the background repair, or `anneal repair"
                            + " start`, has compared them.",
                    folder,
                    node.name(),
                    Instant.ofEpochMilli(Stamp.millisOf(promised)));
        }
        return new Member(registration, joined.get(), outdated);
    }

    /**
     * With its disk a node has lost the bound above its clock, or it has an older one, if the disk
     * is an old copy. Meta remembers what the node has promised (rules.md R1), and the clock goes
     * on above that. A node that has a bound does not wait for meta: the first heartbeat tells it
     * the same.
     *
     * @return what it has promised; 0 if nothing, or if meta has not answered
     */
    private static long resumeAboveOwnPromise(NodeSurroundings around, Joined joined)
            throws InterruptedException {
        HeartbeatRequest question =
                HeartbeatRequest.newBuilder()
                        .setNodeId(joined.node().value())
                        .setIncarnation(joined.incarnation())
                        .build();
        for (int tries = 0; ; tries++) {
            try {
                HeartbeatReply reply = around.meta().heartbeat(question);
                around.hybrid().resumeAbove(reply.getPromised());
                around.hybrid().resumeAbove(reply.getClosed());
                return reply.getPromised();
            } catch (MetaUnavailableException e) {
                if (around.hybrid().resumed()) {
                    return 0;
                }
                if (tries % 10 == 0) {
                    LOG.warn(
                            "Node {} has no clock.bound: it waits for meta. {}",
                            joined.node(),
                            e.getMessage());
                }
            }
            around.sleeper().sleep(AGAIN_AFTER);
        }
    }

    private static String drawStartId(NodeSurroundings around) {
        return new UUID(around.random().nextLong(), around.random().nextLong()).toString();
    }
}
