package io.annealdb.cli.connect;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.annealdb.data.peer.grpc.AskedChunks;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.repair.OrderCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.proto.CurrentImageRequest;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.ExportLinesRequest;
import io.annealdb.proto.FilesOfShardsRequest;
import io.annealdb.proto.HopOrder;
import io.annealdb.proto.HopProgress;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.NodeStatusRequest;
import io.annealdb.proto.PendingWritesReply;
import io.annealdb.proto.PendingWritesRequest;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ShardFilesRequest;
import io.annealdb.proto.VerifyReply;
import io.annealdb.proto.VerifyRequest;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.wire.Channels;
import io.annealdb.wire.LivenessGuard;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Calls to data nodes. One that does not answer in time is left out; one that responds to nothing
 * costs 15 s once, whatever is asked of it.
 */
public final class DataNodes {
    /** A node that has just started may have digests to make first. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);

    /** An operator waits; a node that has digests to make says so at once. */
    private static final Duration STATUS_MAX = Duration.ofSeconds(6);

    /** One that hangs takes connections, and says nothing. */
    private static final Duration SILENT_MAX = Duration.ofSeconds(2);

    /** A check waits for the sums of a very large copy. */
    private static final Duration ROOTS_MAX = Duration.ofSeconds(60);

    private static final Duration IMAGE_MAX = Duration.ofSeconds(5);

    /** The hop timeout: a source that says nothing for so long is given up. */
    private static final Duration HOP_SILENCE_MAX = Duration.ofSeconds(60);

    /** A source may have to sum a large copy before it reports anything of a comparison. */
    private static final Duration COMPARISON_SILENCE_MAX = Duration.ofMinutes(10);

    /** A node that reads says every few seconds that it goes on; one whose disk hangs does not. */
    private static final Duration READING_SILENCE_MAX = Duration.ofSeconds(60);

    /** Beside slow writes a copy is read at some MB/s; a node that hangs fails its probes. */
    private static final Duration VERIFY_MAX = Duration.ofHours(24);

    private static final Duration PROBE_EVERY = Duration.ofSeconds(3);
    private static final Duration PROBE_MAX = Duration.ofSeconds(6);

    private final Channels channels;
    private final Map<Target, LivenessGuard> guards = new ConcurrentHashMap<>();

    private record Target(NodeId node, String address) {}

    public DataNodes(Channels channels) {
        this.channels = channels;
    }

    /** The image that a data node works by; empty if nothing answers there. */
    Optional<ClusterImage> image(HostPort address) {
        try {
            return Optional.of(
                    ClusterImage.fromProto(
                            DataNodeGrpc.newBlockingStub(channels.to(address.toString()))
                                    .withDeadlineAfter(IMAGE_MAX.toMillis(), TimeUnit.MILLISECONDS)
                                    .currentImage(CurrentImageRequest.getDefaultInstance())
                                    .getImage()));
        } catch (StatusRuntimeException away) {
            Refusals.raise(away);
            return Optional.empty();
        }
    }

    /**
     * What each node says of itself: queues, debts, every shard it holds.
     *
     * @param silent nodes whose heartbeats meta misses: these are not waited for long
     */
    Map<NodeId, NodeStatusReply> statuses(List<DataNodeInfo> nodes, Set<NodeId> silent) {
        return askAll(
                nodes,
                node ->
                        stub(node, silent.contains(node.id()) ? SILENT_MAX : STATUS_MAX)
                                .nodeStatus(NodeStatusRequest.getDefaultInstance()));
    }

    /** What each owner says of its copies of the shards that are its. */
    public Map<NodeId, RootsReply> roots(
            ClusterImage image, Map<NodeId, List<ShardId>> shardsByOwner) {
        List<DataNodeInfo> owners =
                shardsByOwner.keySet().stream()
                        .flatMap(owner -> image.dataNode(owner).stream())
                        .toList();
        return askAll(
                owners,
                node -> {
                    RootsRequest.Builder request = RootsRequest.newBuilder();
                    shardsByOwner.get(node.id()).forEach(id -> request.addShardIds(id.value()));
                    return stub(node, ROOTS_MAX).roots(request.build());
                });
    }

    /**
     * Has a source compare its copy with its successor's, and send nothing.
     *
     * @param listPointsMax list so many of the points that differ
     * @param messages sees each message, the last one too
     * @return what the source said at the end
     * @throws StatusRuntimeException if one of the two does not answer
     */
    public HopProgress compare(
            DataNodeInfo source,
            ShardId shard,
            NodeId successor,
            long listPointsMax,
            Consumer<HopProgress> messages) {
        HopOrder order =
                HopOrder.newBuilder()
                        .setShardId(shard.value())
                        .setTo(successor.value())
                        .setDryRun(true)
                        .setListPointsMax(listPointsMax)
                        .build();
        return new RunningHop(channel(source), order, COMPARISON_SILENCE_MAX).untilEnded(messages);
    }

    /**
     * What a node's copy shows at some points.
     *
     * @param points times of each series, ascending
     * @throws StatusRuntimeException if it does not answer
     */
    public Rows versions(DataNodeInfo node, ShardId shard, Map<SeriesKey, long[]> points) {
        return new PointQuestion(shard, points)
                .ask(request ->
                        DataNodeGrpc.newBlockingStub(channel(node))
                                .withDeadlineAfter(
                                        COMPARISON_SILENCE_MAX.toMillis(), TimeUnit.MILLISECONDS)
                                .versions(request));
    }

    /**
     * All visible points of a node's copy as line protocol, read as it is asked for.
     *
     * @throws StatusRuntimeException from the iterator, if the node cannot go on
     */
    public Iterator<byte[]> exportLines(DataNodeInfo node, ExportLinesRequest request) {
        return runs(answer -> reading(node).exportLines(request, answer));
    }

    /** The files of a node's copy: a ShardFilesHead, then each a FileBytes. */
    public Iterator<byte[]> shardFiles(DataNodeInfo node, ShardFilesRequest request) {
        return runs(answer -> reading(node).shardFiles(request, answer));
    }

    /** The files of a node's copies of several shards: each a ShardFilesPart. */
    public Iterator<byte[]> filesOfShards(DataNodeInfo node, FilesOfShardsRequest request) {
        return runs(answer -> reading(node).filesOfShards(request, answer));
    }

    /** Which writes may not have reached all their owners, as far as each node knows. */
    public Map<NodeId, PendingWritesReply> pendingWrites(List<DataNodeInfo> nodes) {
        PendingWritesRequest request = PendingWritesRequest.getDefaultInstance();
        return askAll(nodes, node -> stub(node).pendingWrites(request));
    }

    private Channel channel(DataNodeInfo node) {
        LivenessGuard guard =
                guards.computeIfAbsent(
                        new Target(node.id(), node.rpcAddress()),
                        target ->
                                new LivenessGuard(
                                        PROBE_EVERY,
                                        () -> probe(target),
                                        () -> channels.bytesReceived(target.address())));
        return ClientInterceptors.intercept(channels.to(node.id(), node.rpcAddress()), guard);
    }

    private ListenableFuture<?> probe(Target target) {
        return DataNodeGrpc.newFutureStub(channels.at(target.node(), target.address()))
                .withDeadlineAfter(PROBE_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .roots(RootsRequest.getDefaultInstance());
    }

    private DataNodeGrpc.DataNodeStub reading(DataNodeInfo node) {
        return DataNodeGrpc.newStub(channel(node));
    }

    /** As long as it takes, but for a node that falls silent. */
    private static <Q> Iterator<byte[]> runs(Consumer<AskedChunks<Q>> call) {
        AskedChunks<Q> answer = new AskedChunks<>(READING_SILENCE_MAX);
        call.accept(answer);
        Iterator<ScanChunk> chunks =
                new AbstractIterator<>() {
                    @Override
                    protected ScanChunk computeNext() {
                        ScanChunk next = answer.next();
                        return next == null ? endOfData() : next;
                    }
                };
        return Iterators.concat(
                Iterators.transform(
                        chunks,
                        chunk ->
                                Iterators.transform(
                                        chunk.getRunsList().iterator(), ByteString::toByteArray)));
    }

    /** Has each owner of a shard read every block of its copy; who does not answer is left out. */
    public Map<NodeId, VerifyReply> verify(List<DataNodeInfo> owners, ShardId shard) {
        VerifyRequest request = VerifyRequest.newBuilder().setShardId(shard.value()).build();
        return askAll(
                owners,
                node ->
                        DataNodeGrpc.newFutureStub(channel(node))
                                .withDeadlineAfter(VERIFY_MAX.toMillis(), TimeUnit.MILLISECONDS)
                                .verify(request));
    }

    /**
     * Has a source give its successor what that lacks; no job stands behind it.
     *
     * @param rate bytes of payload a second; 0 is unlimited
     * @return what the source said at the end
     * @throws StatusRuntimeException if the source does not answer, or refuses
     */
    public HopProgress runHop(
            DataNodeInfo source,
            ShardId shard,
            NodeId successor,
            long rate,
            Consumer<HopProgress> watch) {
        HopOrder order =
                HopOrder.newBuilder()
                        .setShardId(shard.value())
                        .setTo(successor.value())
                        .setRate(rate)
                        .build();
        return new RunningHop(channel(source), order, HOP_SILENCE_MAX).untilEnded(watch);
    }

    /**
     * Tells an owner that its copy equals one that was whole.
     *
     * @param loss the last one of its copy, as it told with its root
     * @throws StatusRuntimeException if it does not answer
     */
    public void mayBeReadAgain(DataNodeInfo owner, ShardId shard, int loss) {
        DataNodeGrpc.newBlockingStub(channel(owner))
                .withDeadlineAfter(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .ringEnded(
                        OrderCodec.encode(
                                new RingEnded(
                                        "",
                                        new TreeMap<>(Map.of(shard, loss)),
                                        true,
                                        Optional.empty())));
    }

    DataNodeGrpc.DataNodeFutureStub stub(DataNodeInfo node) {
        return stub(node, ANSWER_MAX);
    }

    private DataNodeGrpc.DataNodeFutureStub stub(DataNodeInfo node, Duration max) {
        return DataNodeGrpc.newFutureStub(channel(node))
                .withDeadlineAfter(max.toMillis(), TimeUnit.MILLISECONDS);
    }

    static <A> Map<NodeId, A> askAll(
            List<DataNodeInfo> nodes, Function<DataNodeInfo, ListenableFuture<A>> question) {
        Map<NodeId, ListenableFuture<A>> asked = new TreeMap<>();
        nodes.forEach(node -> asked.put(node.id(), question.apply(node)));
        Map<NodeId, A> answers = new TreeMap<>();
        asked.forEach((node, answer) -> {
            try {
                answers.put(node, answer.get());
            } catch (ExecutionException away) {
                Refusals.raise(away.getCause());
                // Left out: the caller sees who is missing.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return answers;
    }
}
