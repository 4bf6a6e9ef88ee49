package io.annealdb.data.node;

import io.annealdb.data.image.ImageCache;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.meta.client.MetaService;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a node joins its cluster at each start: it looks whether the folder is its own and of this
 * cluster, then tells meta that it has started. While meta is away or elects, a node that has
 * joined before starts from its last image.
 */
public final class Registration {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);

    /** What the node is from now on. */
    public record Joined(NodeId node, String clusterId, int incarnation, boolean countedByMeta) {}

    /**
     * What the node says of itself.
     *
     * @param startId drawn at each start, so that a repeated registration counts once
     */
    public record Self(
            String name,
            String zone,
            String rpcAddress,
            String httpAddress,
            String gossipAddress,
            String folderId,
            String startId) {}

    private final Directory directory;
    private final String folder;
    private final MetaService meta;
    private final ImageCache images;
    private final InstantSource clock;
    private final Self self;

    /**
     * @param folder how the operator knows the data folder
     */
    Registration(
            Directory directory,
            String folder,
            MetaService meta,
            ImageCache images,
            InstantSource clock,
            Self self) {
        this.directory = directory;
        this.folder = folder;
        this.meta = meta;
        this.images = images;
        this.clock = clock;
        this.self = self;
    }

    /**
     * Refuses a folder of another node or program, before anything in it is touched.
     *
     * @throws StartException if it is one
     */
    static Optional<NodeRecord> checkFolder(Directory directory, String folder, String name)
            throws IOException {
        Optional<NodeRecord> record;
        try {
            record = NodeRecord.read(directory);
        } catch (DamagedException e) {
            throw new StartException(
                    e.getMessage()
                            + ". If "
                            + folder
                            + " is the data folder of node "
                            + name
                            + " of this cluster, remove the file from it and start the node again"
                            + " while a meta leader runs; it keeps its data.");
        }
        if (record.isEmpty() && directory.exists("data/" + NodeRecord.FILE)) {
            throw new StartException(
                    "%1$s is no data folder, but %1$s/data is one. Set [data] dir to that."
                            .formatted(folder));
        }
        if (record.isEmpty() && directory.exists("meta/meta.db")) {
            throw new StartException(
                    folder
                            + " is the folder of an InfluxDB, whose files a node would overwrite. Set [data] dir to another one; anneal import brings the data over.");
        }
        if (record.isPresent() && !record.get().name().equals(name)) {
            throw new StartException(
                    "data folder "
                            + folder
                            + " belongs to node "
                            + record.get().name()
                            + ", this node is "
                            + name
                            + ". Set [data] dir or [node] name right.");
        }
        return record;
    }

    /**
     * Joins with meta's help.
     *
     * @throws StartException if meta or the folder refuses
     */
    Joined join() throws IOException {
        Optional<NodeRecord> before = NodeRecord.read(directory);
        ClusterImage known = images.image(); // first: the watch may overtake the answer
        ClusterImage image = meta.image(true);
        if (before.isPresent() && !before.get().clusterId().equals(image.clusterId())) {
            throw new StartException(
                    "data folder "
                            + folder
                            + " belongs to cluster "
                            + before.get().clusterId()
                            + ", the meta nodes are of cluster "
                            + image.clusterId()
                            + ". Set [data] dir or [meta] servers right; or, if the folders of the"
                            + " meta nodes were lost, run: anneal meta recover --image "
                            + folder
                            + "/"
                            + ImageCache.FILE);
        }
        images.checkHistory(known, image);
        if (before.isEmpty() && isKnownWithAnotherFolder(image)) {
            LOG.warn(
                    "Node {} has had another data folder. It goes on with the empty {}, as after"
                            + " a lost disk, and other owners fill it. If its volume is merely not"
                            + " mounted, stop the node at once: what the old folder alone holds"
                            + " counts as lost.",
                    self.name(),
                    folder);
        }
        MetaReply reply =
                meta.execute(
                        MetaCommand.newBuilder()
                                .setNow(clock.millis())
                                .setRegisterDataNode(
                                        RegisterDataNode.newBuilder()
                                                .setName(self.name())
                                                .setZone(self.zone())
                                                .setRpcAddress(self.rpcAddress())
                                                .setHttpAddress(self.httpAddress())
                                                .setGossipAddress(self.gossipAddress())
                                                .setFolderId(self.folderId())
                                                .setStartId(self.startId())
                                                .setKnown(
                                                        HistoryCodec.encode(
                                                                images.image().point())))
                                .build());
        if (!reply.getError().isEmpty()) {
            throw new StartException(
                    "meta does not take node " + self.name() + ": " + reply.getError());
        }
        images.advance(meta.image(true));
        NodeId node = new NodeId(reply.getNodeId());
        String clusterId = images.image().clusterId();
        keep(new NodeRecord(self.name(), clusterId, node.value(), starts(before)));
        return new Joined(node, clusterId, reply.getIncarnation(), true);
    }

    private boolean isKnownWithAnotherFolder(ClusterImage image) {
        return image.dataNode(self.name())
                .filter(node -> !node.folderId().equals(self.folderId()))
                .isPresent();
    }

    private static int starts(Optional<NodeRecord> before) {
        return before.map(NodeRecord::starts).orElse(0);
    }

    private void keep(NodeRecord record) throws IOException {
        if (!NodeRecord.read(directory).equals(Optional.of(record))) {
            record.write(directory);
        }
    }

    /**
     * Joins from the last image, if this node with this folder is in it.
     *
     * @param record with this start counted
     */
    private Optional<Joined> joinWithoutMeta(NodeRecord record) {
        ClusterImage image = images.image();
        Optional<DataNodeInfo> known = image.dataNode(new NodeId(record.nodeId()));
        boolean ours =
                known.isPresent()
                        && known.get().folderId().equals(self.folderId())
                        && image.clusterId().equals(record.clusterId());
        return ours
                ? Optional.of(
                        new Joined(
                                known.get().id(),
                                record.clusterId(),
                                record.incarnationWithoutMeta(),
                                false))
                : Optional.empty();
    }

    /**
     * Joins; from the last image at once where that can be done and meta has no leader that would
     * answer: it need not be waited for.
     *
     * @param record with this start counted; empty for a node that is new, or could not count it
     * @return empty if meta is away, and needed
     */
    Optional<Joined> join(Optional<NodeRecord> record) throws IOException {
        Optional<Joined> alone = Optional.empty();
        if (record.isPresent() && !meta.hasLeader(images.image())) {
            alone = joinWithoutMeta(record.get());
        }
        return alone.isPresent()
                ? alone
                : tryJoin().or(() -> record.flatMap(this::joinWithoutMeta));
    }

    /** Whether meta can be asked now; does not throw for being away. */
    Optional<Joined> tryJoin() throws IOException {
        try {
            return Optional.of(join());
        } catch (MetaUnavailableException e) {
            return Optional.empty();
        }
    }
}
