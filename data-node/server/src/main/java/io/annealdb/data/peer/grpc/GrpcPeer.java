package io.annealdb.data.peer.grpc;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.gossip.Whisper;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.CopySession;
import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.peer.QueryInfo;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.repair.OrderCodec;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.AwaitImageRequest;
import io.annealdb.proto.CurrentImageRequest;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.FilesHereRequest;
import io.annealdb.proto.HintsForRequest;
import io.annealdb.proto.KillQueryRequest;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.NodeStatusRequest;
import io.annealdb.proto.RepairAnswer;
import io.annealdb.proto.RepairQuestion;
import io.annealdb.proto.RootsRequest;
import io.annealdb.proto.RunningQueriesRequest;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.proto.ShortCallsRequest;
import io.annealdb.proto.ShortQuestion;
import io.annealdb.proto.WhisperProto;
import io.annealdb.proto.WriteReply;
import io.annealdb.proto.WriteRequest;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import io.annealdb.wire.Channels;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** A peer over gRPC. */
final class GrpcPeer implements Peer {
    /** One call of a hop, also one chunk of its streams: the hop timeout. */
    static final Duration REPAIR_CALL_MAX = Duration.ofSeconds(60);

    /** A node that does not answer the smallest question so long does not live. */
    private static final Duration SIGN_OF_LIFE_MAX = Duration.ofSeconds(2);

    static final Duration NAMES_MAX = Duration.ofSeconds(30);

    private final NodeId self;
    private final NodeId node;
    private final String address;
    private final Channels channels;
    private final Executor callbacks;
    private final Duration writeTimeout;
    private final ShortCalls shortCalls;
    private final ShortWrites shortWrites;
    private final PeerQuestions questions;
    private final AtomicLong shortReplies = new AtomicLong();

    GrpcPeer(
            NodeId self,
            NodeId node,
            String address,
            Channels channels,
            Executor callbacks,
            Duration writeTimeout,
            Function<ShortCalls.Callee, ShortCalls> shortCalls) {
        this.self = self;
        this.node = node;
        this.address = address;
        this.channels = channels;
        this.callbacks = callbacks;
        this.writeTimeout = writeTimeout;
        this.shortCalls = shortCalls.apply(new Called());
        this.shortWrites = new ShortWrites(node, this::place, writeTimeout, callbacks, shortCalls);
        this.questions = new PeerQuestions(this, node, this.shortCalls);
    }

    /**
     * Where the peer takes short calls.
     *
     * @param wanted whether it takes those that are to be made
     */
    private Optional<ShortCalls.Place> place(Predicate<ShortCallsReply> wanted) {
        ShortCallsReply reply;
        try {
            reply =
                    blocking(
                            SIGN_OF_LIFE_MAX,
                            stub -> stub.shortCalls(ShortCallsRequest.getDefaultInstance()));
        } catch (PeerException e) {
            if (isUnknownCall(e)) {
                return Optional.empty();
            }
            throw e;
        }
        if (reply.getPort() == 0 || !wanted.test(reply)) {
            return Optional.empty();
        }
        String host = HostAndPort.fromString(address()).getHost();
        return Optional.of(
                new ShortCalls.Place(
                        new InetSocketAddress(host, reply.getPort()),
                        reply.getKey().toByteArray(),
                        reply.getTls(),
                        reply.getSignsOfLife()));
    }

    /** What short calls want to know of the peer. */
    private final class Called implements ShortCalls.Callee {
        @Override
        public Optional<ShortCalls.Place> find() {
            return place(reply -> true);
        }

        @Override
        public void received() {
            shortReplies.incrementAndGet();
        }

        @Override
        public void silent(Duration since) {
            if (since.compareTo(RemoteScan.SILENCE_MAX) >= 0) {
                throw new PeerException(
                        node, Kind.TIMED_OUT, "has not said for " + since + " that it goes on");
            }
        }
    }

    /** Calls that are under way end. */
    void close() {
        shortCalls.close();
        shortWrites.close();
    }

    @Override
    public NodeId node() {
        return node;
    }

    private String address() {
        if (address.isEmpty()) {
            throw new PeerException(node, Kind.UNREACHABLE, "is not in the cluster image");
        }
        return address;
    }

    Channel channel() {
        return channels.toPeer(node, address());
    }

    @Override
    public long bytesReceived() {
        return channels.bytesReceived(address) + shortReplies.get();
    }

    @Override
    public CompletableFuture<ReplicaReply> write(ShardWrite write) {
        return shortWrites.write(
                WriteMessages.encode(write), request -> soon(stub -> stub.write(request)));
    }

    @Override
    public CompletableFuture<ReplicaReply> write(ShardWrite write, int timeouts) {
        if (timeouts == 1) {
            return write(write);
        }
        WriteRequest request = WriteMessages.encode(write);
        return soon(
                writeTimeout.multipliedBy(timeouts),
                stub -> stub.write(request),
                WriteMessages::decode);
    }

    @Override
    public CompletableFuture<ReplicaReply> delete(ShardDelete delete) {
        return soon(stub -> stub.delete(WriteMessages.encode(delete)));
    }

    @Override
    public List<CompletableFuture<ReplicaReply>> delete(List<ShardDelete> targets) {
        return new RemoteDeletes(this, targets).send(writeTimeout, callbacks);
    }

    private CompletableFuture<ReplicaReply> soon(
            Function<DataNodeGrpc.DataNodeFutureStub, ListenableFuture<WriteReply>> call) {
        return soon(writeTimeout, call, WriteMessages::decode);
    }

    private <M, R> CompletableFuture<R> soon(
            Duration timeout,
            Function<DataNodeGrpc.DataNodeFutureStub, ListenableFuture<M>> call,
            Function<M, R> decode) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        try {
            DataNodeGrpc.DataNodeFutureStub stub =
                    DataNodeGrpc.newFutureStub(channels.at(node, address()))
                            .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
            Futures.addCallback(call.apply(stub), completing(reply, decode), callbacks);
        } catch (RuntimeException e) {
            reply.completeExceptionally(Failures.peer(node, e));
        }
        return reply;
    }

    private <M, R> FutureCallback<M> completing(CompletableFuture<R> reply, Function<M, R> decode) {
        return new FutureCallback<>() {
            @Override
            public void onSuccess(M message) {
                try {
                    reply.complete(decode.apply(message));
                } catch (RuntimeException e) {
                    reply.completeExceptionally(Failures.peer(node, e));
                }
            }

            @Override
            public void onFailure(Throwable failure) {
                reply.completeExceptionally(Failures.peer(node, failure));
            }
        };
    }

    <T> T blocking(Duration max, Function<DataNodeGrpc.DataNodeBlockingStub, T> call) {
        try {
            return call.apply(
                    DataNodeGrpc.newBlockingStub(channel())
                            .withDeadlineAfter(max.toNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException e) {
            throw Failures.peer(node, e);
        }
    }

    @Override
    public Whisper gossip(Whisper whisper) {
        WhisperProto message = GossipMessages.encode(whisper);
        return GossipMessages.decode(blocking(SIGN_OF_LIFE_MAX, stub -> stub.gossip(message)));
    }

    @Override
    public ClusterImage image() {
        return ClusterImage.fromProto(
                blocking(
                                NAMES_MAX,
                                stub -> stub.currentImage(CurrentImageRequest.getDefaultInstance()))
                        .getImage());
    }

    @Override
    public CompletableFuture<Boolean> awaitImage(long version) {
        AwaitImageRequest request = AwaitImageRequest.newBuilder().setVersion(version).build();
        return soon(ImageSpread.TIMEOUT, stub -> stub.awaitImage(request), reply -> true)
                .exceptionally(GrpcPeer::failsAtOnce);
    }

    /** As a peer does that is down, or of an earlier release. */
    private static boolean failsAtOnce(Throwable failure) {
        return PeerException.causeOf(failure) instanceof PeerException e
                && (e.kind() == Kind.UNREACHABLE || isUnknownCall(e));
    }

    @Override
    public HintsWaiting hintsForMe() {
        HintsForRequest request = HintsForRequest.newBuilder().setNodeId(self.value()).build();
        return HintsMessages.decode(blocking(SIGN_OF_LIFE_MAX, stub -> stub.hintsFor(request)));
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        Optional<SentScan> sent = asItIs ? Optional.empty() : send(shard, scan);
        if (sent.isPresent()) {
            try (SentScan call = sent.get()) {
                return call.rows();
            }
        }
        return scan(ReadMessages.encode(shard, scan, asItIs));
    }

    private ColumnStream scan(ScanRequest request) {
        return RemoteScan.start(node, channel(), request);
    }

    @Override
    public Optional<SentScan> send(ShardId shard, ShardContent.Scan scan) {
        ScanRequest request = ReadMessages.encode(shard, scan, false);
        byte[] question = ShortQuestion.newBuilder().setScan(request).build().toByteArray();
        return shortCalls
                .send(question)
                .map(call -> new SentFewRows(node, call, () -> scan(request)));
    }

    @Override
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        return questions.ask(shard, question, asItIs, holding);
    }

    @Override
    public <A> void ask(List<ShardId> shards, Question<A> question, Answers<A> answers) {
        if (!questions.askAtOnce(shards, question, answers)) {
            Peer.super.ask(shards, question, answers);
        }
    }

    @Override
    public <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question) {
        return questions.send(shards, question);
    }

    @Override
    public <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question, Sent<?> before) {
        return questions.send(shards, question, ((SentQuestion<?>) before).call()::sendNext);
    }

    @Override
    public Optional<Peer.Batch> sendBatch(List<ShardId> inOrder, TotalsQuestion question) {
        return RemoteBatch.send(this, inOrder, question);
    }

    @Override
    public Optional<Peer.Batch> sendBatch(List<ShardId> inOrder, ShardContent.Scan scan) {
        return RemoteBatch.send(this, inOrder, scan);
    }

    /** As {@link PeerQuestions#keepConnected}; it waits for a moment only. */
    void keepConnected(Scheduler timers) {
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            timers.after(SIGN_OF_LIFE_MAX, call::close);
            call.run(questions::keepConnected);
        }
    }

    /** Whether the peer knows the call, and cannot read what it asks for. */
    static boolean isRejected(PeerException e) {
        return Status.fromThrowable(e).getCode() == Status.Code.INVALID_ARGUMENT;
    }

    static boolean isUnknownCall(PeerException e) {
        return Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
    }

    @Override
    public byte[] ask(String repairId, ShardId shard, byte[] question) throws IOException {
        return send(repairId, shard, question).receive();
    }

    @Override
    public Successor.Reply send(String repairId, ShardId shard, byte[] question) {
        RepairQuestion request =
                RepairQuestion.newBuilder()
                        .setRepairId(repairId)
                        .setShardId(shard.value())
                        .setQuestion(UnsafeByteOperations.unsafeWrap(question))
                        .build();
        Future<RepairAnswer> answer =
                DataNodeGrpc.newFutureStub(channel())
                        .withDeadlineAfter(REPAIR_CALL_MAX.toNanos(), TimeUnit.NANOSECONDS)
                        .ask(request);
        return () -> await(answer).getAnswer().toByteArray();
    }

    private <T> T await(Future<T> call) {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw Failures.peer(node, e.getCause());
        } catch (InterruptedException e) {
            call.cancel(true);
            Thread.currentThread().interrupt();
            throw Failures.peer(
                    node, Status.CANCELLED.withDescription("interrupted").asException());
        }
    }

    @Override
    public boolean isSumming(ShardId shard) {
        RootsRequest request = RootsCodec.encode(RootsQuestion.whenSummed(shard));
        return blocking(REPAIR_CALL_MAX, stub -> stub.roots(request)).getRootsCount() == 0;
    }

    @Override
    public PushSession push(String repairId, ShardId shard) {
        return new RemotePush(node, channel(), repairId, shard);
    }

    @Override
    public List<Long> filesThere(String repairId, ShardId shard, List<PinnedFile> files) {
        FilesHereRequest.Builder request =
                FilesHereRequest.newBuilder().setRepairId(repairId).setShardId(shard.value());
        files.forEach(file -> request.addFiles(RepairMessages.encode(file)));
        return blocking(REPAIR_CALL_MAX, stub -> stub.filesHere(request.build())).getBytesList();
    }

    @Override
    public CopySession copyShard(String repairId, ShardId shard) {
        return new RemoteCopy(node, channel(), repairId, shard);
    }

    @Override
    public void runHop(HopTask order, BooleanSupplier cancelled) throws IOException {
        new RemoteHop(node, channel(), OrderCodec.encode(order), order.timeout())
                .untilEnded(cancelled);
    }

    @Override
    public void ringEnded(RingEnded ended) {
        blocking(REPAIR_CALL_MAX, stub -> stub.ringEnded(OrderCodec.encode(ended)));
    }

    @Override
    public List<QueryInfo> runningQueries() {
        return QueryMessages.decode(
                blocking(
                        SIGN_OF_LIFE_MAX,
                        stub -> stub.runningQueries(RunningQueriesRequest.getDefaultInstance())));
    }

    @Override
    public boolean killQuery(long id) {
        KillQueryRequest request = KillQueryRequest.newBuilder().setId(id).build();
        return blocking(SIGN_OF_LIFE_MAX, stub -> stub.killQuery(request)).getFound();
    }

    @Override
    public NodeStatusReply status() {
        return status(NAMES_MAX);
    }

    @Override
    public NodeStatusReply status(Duration max) {
        return blocking(max, stub -> stub.nodeStatus(NodeStatusRequest.getDefaultInstance()));
    }
}
