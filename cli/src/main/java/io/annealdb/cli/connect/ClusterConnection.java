package io.annealdb.cli.connect;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.data.report.ClusterSnapshot;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.meta.client.RollCall;
import io.annealdb.points.NodeId;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.StatusReply;
import io.annealdb.wire.Channels;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.TlsSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An operator's way into a cluster: through its meta nodes or, while none lives, its data nodes.
 */
public final class ClusterConnection implements Closeable {
    private static final String ALIVE = "alive";

    private final Channels channels;
    private final Optional<MetaNodes> meta;
    private final List<HostPort> dataAddresses;
    private final DataNodes data;

    private ClusterConnection(
            Channels channels, Optional<MetaNodes> meta, List<HostPort> dataAddresses) {
        this.channels = channels;
        this.meta = meta;
        this.dataAddresses = dataAddresses;
        this.data = new DataNodes(channels);
    }

    /**
     * @param caller who asks, and how
     */
    public static ClusterConnection throughMeta(
            CommandContext context, Caller caller, List<HostPort> addresses) {
        return throughMeta(
                context,
                caller,
                addresses,
                "Name others with --meta HOST:PORT[,...] or ANNEAL_META.");
    }

    /** The same for what works without meta too: if none answers, that is said. */
    public static ClusterConnection throughMetaOrAdvised(
            CommandContext context, Caller caller, List<HostPort> addresses) {
        return throughMeta(
                context,
                caller,
                addresses,
                "Ask data nodes instead with --data HOST:8088[,...], or name other meta nodes with"
                        + " --meta HOST:PORT[,...] or ANNEAL_META.");
    }

    private static ClusterConnection throughMeta(
            CommandContext context, Caller caller, List<HostPort> addresses, String advice) {
        Channels channels = channels(caller);
        return new ClusterConnection(
                channels,
                Optional.of(new MetaNodes(channels, addresses, context.clock(), advice)),
                List.of());
    }

    public static ClusterConnection throughData(Caller caller, List<HostPort> addresses) {
        return new ClusterConnection(channels(caller), Optional.empty(), addresses);
    }

    /**
     * The way of an operator who asks a node, over the network as that node knows it.
     *
     * @param tls the node's
     * @param authorization of the operator, as HTTP's header has it
     * @throws IOException if the node's certificate cannot be read
     */
    public static ClusterConnection throughNode(
            CommandContext context,
            Optional<TlsSettings> tls,
            String authorization,
            List<HostPort> metaNodes)
            throws IOException {
        Channels channels =
                new Channels(
                        TransportSecurity.of(tls),
                        new CommandIdentity(authorization),
                        ClusterConnection::requestId);
        MetaNodes meta =
                new MetaNodes(
                        channels,
                        metaNodes,
                        context.clock(),
                        "Nothing can be repaired until then.");
        return new ClusterConnection(channels, Optional.of(meta), List.of());
    }

    private static Channels channels(Caller caller) {
        return new Channels(
                tls(caller.tls()),
                new CommandIdentity(caller.authorization()),
                ClusterConnection::requestId);
    }

    /** It only ties lines of logs together, so it may be guessed. */
    private static String requestId() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    private static Optional<ClusterTls> tls(Optional<Path> folder) {
        try {
            return folder.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ClusterTls.open(TlsSettings.operator(folder.get())));
        } catch (IOException e) {
            throw CommandFailure.wrongUsage(
                    "--tls: "
                            + e.getMessage()
                            + ". Name a folder with operator.pem, operator.key and authority.pem,"
                            + " as anneal certs makes it.");
        }
    }

    /**
     * @throws IllegalStateException if this way leads around meta
     */
    public MetaNodes meta() {
        return meta.orElseThrow(() -> new IllegalStateException("opened without meta nodes"));
    }

    public DataNodes data() {
        return data;
    }

    /** Looks for the newest image that data nodes have. */
    public NewestImage newestImage() {
        return new NewestImage(data::image);
    }

    /** The newest image that can be had. */
    public ClusterImage image() {
        return meta.map(MetaNodes::image).orElseGet(this::imageOfDataNodes);
    }

    /**
     * Asks meta, and each data node of the image for itself; owners that differ are asked again
     * about what rests.
     */
    public ClusterSnapshot viewAtRest() {
        ClusterSnapshot view = view();
        long at = view.meta().map(StatusReply::getClosed).orElse(0L);
        List<ShardPlace> differing =
                view.differing().stream()
                        .filter(place ->
                                view.data().keySet().containsAll(place.shard().ownerNodes()))
                        .toList();
        return at == 0 || differing.isEmpty()
                ? view
                : view.withEqualAtRest(new RestingCells(data, view.image(), at).equal(differing));
    }

    /** Asks meta, and each data node of the image for itself. */
    public ClusterSnapshot view() {
        Optional<StatusReply> status = meta.map(MetaNodes::status);
        ClusterImage image =
                status.map(reply -> ClusterImage.fromProto(reply.getImage()))
                        .orElseGet(this::imageOfDataNodes);
        Supplier<Map<String, PeerReply>> metaNodes =
                new RollCall(channels).begin(image.metaNodes());
        Map<NodeId, NodeStatusReply> dataNodes = data.statuses(image.dataNodes(), silent(status));
        return new ClusterSnapshot(image, status, metaNodes.get(), dataNodes, Set.of());
    }

    private static Set<NodeId> silent(Optional<StatusReply> status) {
        return status.stream()
                .flatMap(reply -> reply.getNodesList().stream())
                .filter(node -> !node.getState().equals(ALIVE))
                .map(node -> new NodeId(node.getNodeId()))
                .collect(Collectors.toSet());
    }

    private ClusterImage imageOfDataNodes() {
        return dataAddresses.stream()
                .flatMap(address -> data.image(address).stream())
                .max(Comparator.comparingLong(ClusterImage::version))
                .orElseThrow(() ->
                        CommandFailure.away(
                                "no data node answers at "
                                        + dataAddresses.stream()
                                                .map(HostPort::toString)
                                                .collect(Collectors.joining(","))
                                        + ". Start one, or name others with --data"
                                        + " HOST:PORT[,...] (their gRPC port, 8088 by"
                                        + " default)."));
    }

    @Override
    public void close() {
        channels.close();
    }
}
