package io.annealdb.data.peer.grpc;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.gossip.Whisper;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.CopySession;
import io.annealdb.data.peer.HintsWaiting;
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
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.proto.CurrentImageRequest;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.FilesHereRequest;
import io.annealdb.proto.HintsForReply;
import io.annealdb.proto.HintsForRequest;
import io.annealdb.proto.KillQueryRequest;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.NodeStatusRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.RepairQuestion;
import io.annealdb.proto.RunningQueriesRequest;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShortAnswer;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.proto.ShortCallsRequest;
import io.annealdb.proto.ShortQuestion;
import io.annealdb.proto.WhisperProto;
import io.annealdb.proto.WriteReply;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.Question;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import io.annealdb.wire.Channels;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** A peer over gRPC. */
final class GrpcPeer implements Peer {
    /** One call of a hop, also one chunk of its streams: the hop timeout. */
    static final Duration REPAIR_CALL_MAX = Duration.ofSeconds(60);

    /** A node that does not answer the smallest question so long does not live. */
    private static final Duration SIGN_OF_LIFE_MAX = Duration.ofSeconds(2);

    /** A peer that is silent for longer, and does not say that it lives, is given up. */
    private static final Duration SLOW_MAX = Duration.ofSeconds(3);

    private static final Duration NAMES_MAX = Duration.ofSeconds(30);

    private final NodeId self;
    private final NodeId node;
    private final String address;
    private final Channels channels;
    private final Executor callbacks;
    private final Duration writeTimeout;
    private final ShortCalls shortCalls;
    private final ShortWrites shortWrites;
    private final SentFields fields = new SentFields();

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

        /** A peer that was merely slow is asked whether it lives a second time. */
        @Override
        public void silent(Duration since) {
            if (since.compareTo(RemoteScan.SILENCE_MAX) >= 0) {
                throw new PeerException(
                        node, Kind.TIMED_OUT, "has not said for " + since + " that it goes on");
            }
            try {
                hintsForMe();
            } catch (PeerException e) {
                if (e.kind() != Kind.TIMED_OUT || since.compareTo(SLOW_MAX) > 0) {
                    throw e;
                }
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

    private ManagedChannel channel() {
        return channels.to(address());
    }

    @Override
    public CompletableFuture<ReplicaReply> write(ShardWrite write) {
        return shortWrites.write(
                WriteMessages.encode(write), request -> soon(stub -> stub.write(request)));
    }

    @Override
    public CompletableFuture<ReplicaReply> delete(ShardDelete delete) {
        return soon(stub -> stub.delete(WriteMessages.encode(delete)));
    }

    private CompletableFuture<ReplicaReply> soon(
            Function<DataNodeGrpc.DataNodeFutureStub, ListenableFuture<WriteReply>> call) {
        CompletableFuture<ReplicaReply> reply = new CompletableFuture<>();
        try {
            DataNodeGrpc.DataNodeFutureStub stub =
                    DataNodeGrpc.newFutureStub(channels.at(address()))
                            .withDeadlineAfter(writeTimeout.toNanos(), TimeUnit.NANOSECONDS);
            Futures.addCallback(call.apply(stub), completing(reply), callbacks);
        } catch (RuntimeException e) {
            reply.completeExceptionally(Failures.peer(node, e));
        }
        return reply;
    }

    private FutureCallback<WriteReply> completing(CompletableFuture<ReplicaReply> reply) {
        return new FutureCallback<>() {
            @Override
            public void onSuccess(WriteReply message) {
                try {
                    reply.complete(WriteMessages.decode(message));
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

    private <T> T blocking(Duration max, Function<DataNodeGrpc.DataNodeBlockingStub, T> call) {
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
    public HintsWaiting hintsForMe() {
        HintsForRequest request = HintsForRequest.newBuilder().setNodeId(self.value()).build();
        HintsForReply reply = blocking(SIGN_OF_LIFE_MAX, stub -> stub.hintsFor(request));
        return new HintsWaiting(reply.getBytes(), reply.getPoints());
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
    @SuppressWarnings("unchecked") // totals are what is asked for then
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        if (question instanceof Question.Merged<A> merged) {
            return ask(shard, merged.names(), asItIs, holding);
        }
        if (question instanceof Question.Totals totals) {
            return (A) totals(shard, totals, asItIs, holding);
        }
        if (question instanceof Question.FieldsByMeasurement fields) {
            return (A) fields(shard, fields, asItIs);
        }
        if (question instanceof Question.Planned planned) {
            Question.Fields fields = new Question.Fields(planned.measurement());
            return (A) new Question.PlannedTotals(ask(shard, fields, asItIs), Optional.empty());
        }
        if (question instanceof Question.PlannedScan planned) {
            return (A) new Question.PlannedRows(columns(shard, planned, asItIs), Optional.empty());
        }
        if (question instanceof Question.Columns columns) {
            return (A) columns(shard, columns.measurement(), asItIs);
        }
        if (question instanceof Question.SeriesCount count) {
            return (A) count(shard, count, asItIs);
        }
        NamesRequest request = QuestionMessages.encode(shard, question, asItIs);
        if (QuestionMessages.isPaged(question)) {
            return QuestionMessages.decodeAnswer(question, inParts(request));
        }
        NamesReply reply = blocking(NAMES_MAX, stub -> stub.names(request));
        return QuestionMessages.decodeAnswer(question, List.of(reply));
    }

    private Question.MeasurementColumns columns(
            ShardId shard, Question.PlannedScan planned, boolean asItIs) {
        String measurement = planned.measurement();
        if (planned.tags()) {
            return columns(shard, measurement, asItIs);
        }
        return Question.MeasurementColumns.of(
                measurement.isEmpty()
                        ? Map.of()
                        : ask(shard, new Question.Fields(measurement), asItIs));
    }

    /** In the two questions that peers of all releases know. */
    private Question.MeasurementColumns columns(ShardId shard, String measurement, boolean asItIs) {
        SeriesPredicate series = new SeriesPredicate.MeasurementIs(measurement);
        return Question.MeasurementColumns.of(
                ask(shard, new Question.Fields(measurement), asItIs),
                ask(shard, new Question.TagKeys(series), asItIs));
    }

    /** A peer of an earlier release does not know the question: it is asked for one by one. */
    private SortedMap<String, Map<String, Set<FieldType>>> fields(
            ShardId shard, Question.FieldsByMeasurement question, boolean asItIs) {
        OneAnswer<SortedMap<String, Map<String, Set<FieldType>>>> answer = new OneAnswer<>();
        if (!asItIs && askTogether(List.of(shard), question, answer)) {
            return answer.get();
        }
        return Question.FieldsByMeasurement.of(
                ask(shard, new Question.Measurements(question.where()), asItIs),
                name -> ask(shard, new Question.Fields(name), asItIs));
    }

    /** A peer of an earlier release gives the series themselves. */
    private SeriesSketch count(ShardId shard, Question.SeriesCount question, boolean asItIs) {
        OneAnswer<SeriesSketch> answer = new OneAnswer<>();
        if (!asItIs && askTogether(List.of(shard), question, answer)) {
            return answer.get();
        }
        return SeriesSketch.of(
                wanted -> ask(shard, new Question.Series(question.where(), wanted), asItIs));
    }

    private static final class OneAnswer<A> implements Answers<A> {
        private A answer;
        private PeerException refusal;

        @Override
        public void answered(ShardId shard, A given) {
            answer = given;
        }

        @Override
        public void refused(ShardId shard, PeerException why) {
            refusal = why;
        }

        private A get() {
            if (refusal != null) {
                throw refusal;
            }
            return answer;
        }
    }

    @Override
    @SuppressWarnings("unchecked") // planned totals are what is asked for then
    public <A> void ask(List<ShardId> shards, Question<A> question, Answers<A> answers) {
        boolean answered =
                question instanceof Question.Planned planned
                        ? askPlanned(shards, planned, (Answers<Question.PlannedTotals>) answers)
                        : (!asksForColumns(question) || shortCalls.areTaken())
                                && askTogether(shards, question, answers);
        if (!answered) {
            Peer.super.ask(shards, question, answers);
        }
    }

    /** Peers know that question since they take short calls. */
    private static boolean asksForColumns(Question<?> question) {
        return question instanceof Question.Columns
                || question instanceof Question.PlannedScan planned && planned.tags();
    }

    /** Has a connection for short calls at hand: opens one, or keeps one from going idle. */
    void keepConnected() {
        send(List.of(), new Question.Fields(""))
                .ifPresent(
                        sent -> {
                            try (sent) {
                                sent.receive(new OneAnswer<>());
                            }
                        });
    }

    @Override
    @SuppressWarnings("unchecked") // planned totals are what is asked for then
    public <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question) {
        if (question instanceof Question.Planned planned) {
            PlannedCall call = new PlannedCall(shards, planned, fields);
            return (Optional<Sent<A>>)
                    (Optional<?>)
                            send(
                                    ShortQuestion.newBuilder().setPlanned(call.request()),
                                    shards,
                                    planned,
                                    (answer, answers) ->
                                            call.take(answer.getPlanned(), node, answers));
        }
        if (QuestionMessages.isShort(question, Math.max(1, shards.size()))) {
            return send(
                    ShortQuestion.newBuilder().setNames(QuestionMessages.encode(shards, question)),
                    shards,
                    question,
                    (answer, answers) ->
                            answer.getNamesList()
                                    .forEach(each -> take(each, question, shards.size(), answers)));
        }
        return Optional.empty();
    }

    private <A> Optional<Sent<A>> send(
            ShortQuestion.Builder message,
            List<ShardId> shards,
            Question<A> question,
            BiConsumer<ShortAnswer, Answers<A>> reading) {
        return shortCalls
                .send(message.build().toByteArray())
                .map(call -> new SentQuestion<>(this, shards, question, call, reading));
    }

    /**
     * In one message each way.
     *
     * @return as {@link #askTogether}
     */
    private boolean askPlanned(
            List<ShardId> shards,
            Question.Planned question,
            Answers<Question.PlannedTotals> answers) {
        PlannedCall call = new PlannedCall(shards, question, fields);
        PlannedReply reply;
        try {
            reply = blocking(NAMES_MAX, stub -> stub.plannedTotals(call.request()));
        } catch (PeerException e) {
            if (isUnknownCall(e)) {
                return false;
            }
            throw e;
        }
        call.take(reply, node, answers);
        return true;
    }

    private static boolean isUnknownCall(PeerException e) {
        return Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
    }

    /**
     * @return false if the peer is of an earlier release, which does not know the call
     */
    private <A> boolean askTogether(
            List<ShardId> shards, Question<A> question, Answers<A> answers) {
        NamesOfShardsRequest request = QuestionMessages.encode(shards, question);
        try (RemoteScan replies = RemoteScan.start(node, channel(), request)) {
            while (replies.hasNext()) {
                take(ShardNames.parseFrom(replies.nextBytes()), question, shards.size(), answers);
            }
            return true;
        } catch (InvalidProtocolBufferException e) {
            throw Failures.peer(node, e);
        } catch (PeerException e) {
            if (!isUnknownCall(e)) {
                throw e;
            }
            return false;
        }
    }

    private <A> void take(ShardNames reply, Question<A> question, int shards, Answers<A> answers) {
        ShardId shard = new ShardId(reply.getShardId());
        if (reply.getFailure() == 0) {
            A answer;
            try {
                answer = QuestionMessages.decodeAnswer(question, reply.getNames(), shards);
            } catch (MalformedException e) {
                throw Failures.peer(node, e);
            }
            answers.answered(shard, answer);
        } else {
            answers.refused(shard, Failures.peer(node, reply.getFailure(), reply.getWhy()));
        }
    }

    private GroupTotals totals(
            ShardId shard, Question.Totals question, boolean asItIs, Holding holding) {
        GroupTotals totals = new GroupTotals(question.what(), holding);
        try (RemoteScan parts =
                RemoteScan.start(node, channel(), ReadMessages.encode(shard, question, asItIs))) {
            while (parts.hasNext()) {
                holding.accept(0);
                totals.merge(GroupTotals.decode(question.what(), parts.nextBytes()));
            }
            return totals;
        } catch (MalformedException e) {
            throw Failures.peer(node, e);
        }
    }

    private List<NamesReply> inParts(NamesRequest request) {
        List<NamesReply> replies = new ArrayList<>();
        try (RemoteScan parts = RemoteScan.start(node, channel(), request)) {
            while (parts.hasNext()) {
                replies.add(NamesReply.parseFrom(parts.nextBytes()));
            }
        } catch (InvalidProtocolBufferException e) {
            throw Failures.peer(node, e);
        }
        return replies;
    }

    @Override
    public byte[] ask(String repairId, ShardId shard, byte[] question) {
        RepairQuestion request =
                RepairQuestion.newBuilder()
                        .setRepairId(repairId)
                        .setShardId(shard.value())
                        .setQuestion(UnsafeByteOperations.unsafeWrap(question))
                        .build();
        return blocking(REPAIR_CALL_MAX, stub -> stub.ask(request)).getAnswer().toByteArray();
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
