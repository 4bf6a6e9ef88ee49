package io.annealdb.data.peer.grpc;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.peer.AnsweredPoints;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.image.repair.OrderCodec;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.AwaitImageReply;
import io.annealdb.proto.AwaitImageRequest;
import io.annealdb.proto.CopyChunk;
import io.annealdb.proto.CopyReply;
import io.annealdb.proto.CurrentImageReply;
import io.annealdb.proto.CurrentImageRequest;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.DeleteInShardsRequest;
import io.annealdb.proto.DeleteRequest;
import io.annealdb.proto.ExportLinesRequest;
import io.annealdb.proto.FilesHereReply;
import io.annealdb.proto.FilesHereRequest;
import io.annealdb.proto.FilesOfShardsRequest;
import io.annealdb.proto.HintsForReply;
import io.annealdb.proto.HintsForRequest;
import io.annealdb.proto.HopOrder;
import io.annealdb.proto.HopProgress;
import io.annealdb.proto.KillQueryReply;
import io.annealdb.proto.KillQueryRequest;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.NodeStatusRequest;
import io.annealdb.proto.PendingWritesReply;
import io.annealdb.proto.PendingWritesRequest;
import io.annealdb.proto.PlannedReply;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.PushChunk;
import io.annealdb.proto.PushReply;
import io.annealdb.proto.ReadShardsRequest;
import io.annealdb.proto.RepairAnswer;
import io.annealdb.proto.RepairQuestion;
import io.annealdb.proto.ResetOrder;
import io.annealdb.proto.RingEndedReply;
import io.annealdb.proto.RingEndedRequest;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.proto.RunningQueriesReply;
import io.annealdb.proto.RunningQueriesRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShardFilesRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.proto.ShortCallsRequest;
import io.annealdb.proto.StopHopReply;
import io.annealdb.proto.StopHopRequest;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.proto.VerifyReply;
import io.annealdb.proto.VerifyRequest;
import io.annealdb.proto.VersionsReply;
import io.annealdb.proto.VersionsRequest;
import io.annealdb.proto.WhisperProto;
import io.annealdb.proto.WriteReply;
import io.annealdb.proto.WriteRequest;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.wire.Envelopes;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A node's {@link NodeCalls} as gRPC serves them. Unary calls run on the server's threads. */
public final class DataNodeService extends DataNodeGrpc.DataNodeImplBase {
    private final NodeCalls node;
    private final NodeId self;
    private final Scheduler streams;
    private final ShardAnswers answers;
    private final ShortCallsReply shortCalls;
    private final RunningHops hops = new RunningHops();

    /**
     * @param streams runs scans and hops, for as long as each takes
     * @param answers also those to short calls
     * @param shortCalls where this node takes them
     */
    public DataNodeService(
            NodeCalls node,
            NodeId self,
            Scheduler streams,
            ShardAnswers answers,
            ShortCallsReply shortCalls) {
        this.answers = answers;
        this.shortCalls = shortCalls;
        this.node = node;
        this.self = self;
        this.streams = streams;
    }

    private static <T> void answer(StreamObserver<T> out, Callable<T> call) {
        T reply;
        try {
            reply = call.call();
        } catch (Exception | Error e) {
            out.onError(Failures.status(e).asRuntimeException());
            return;
        }
        out.onNext(reply);
        out.onCompleted();
    }

    @Override
    public void write(WriteRequest request, StreamObserver<WriteReply> out) {
        answer(out, () -> WriteMessages.encode(node.copies().write(WriteMessages.decode(request))));
    }

    @Override
    public void delete(DeleteRequest request, StreamObserver<WriteReply> out) {
        answer(
                out,
                () -> WriteMessages.encode(node.copies().delete(WriteMessages.decode(request))));
    }

    @Override
    public void deleteInShards(DeleteInShardsRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint ->
                        EncodedRuns.oneByOne(
                                Iterators.transform(
                                        WriteMessages.decode(request).iterator(), this::delete)));
    }

    private byte[] delete(ShardDelete target) {
        return WriteMessages.answer(
                        CompletableFuture.completedFuture(target).thenApply(node.copies()::delete))
                .toByteArray();
    }

    @Override
    public void hintsFor(HintsForRequest request, StreamObserver<HintsForReply> out) {
        answer(out, () -> HintsMessages.encode(node.hintsFor(new NodeId(request.getNodeId()))));
    }

    @Override
    public void scan(ScanRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint -> rows(request, checkpoint).apply(new ShardId(request.getShardId())));
    }

    private Function<ShardId, EncodedRuns> rows(ScanRequest request, Runnable checkpoint) {
        ShardContent.Scan scan = ReadMessages.decode(request);
        return shard -> {
            ColumnStream rows = node.scan(shard, scan, request.getAsItIs());
            rows.setCheckpoint(checkpoint);
            return EncodedRuns.of(rows);
        };
    }

    @Override
    public void totals(TotalsRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint ->
                        EncodedRuns.of(
                                totals(request, checkpoint)
                                        .apply(new ShardId(request.getShardId()))));
    }

    private Function<ShardId, GroupTotals> totals(TotalsRequest request, Runnable checkpoint) {
        TotalsQuestion question = ReadMessages.decode(request);
        return shard -> {
            checkpoint.run(); // shards without such series pass no other
            return node.ask(shard, question, request.getAsItIs(), bytes -> checkpoint.run());
        };
    }

    @Override
    public void readShards(ReadShardsRequest request, StreamObserver<ScanChunk> out) {
        stream(out, checkpoint -> EncodedRuns.of(new RunsOfShards(queue(request, checkpoint))));
    }

    private ShardQueue queue(ReadShardsRequest request, Runnable checkpoint) {
        List<ShardId> shards = request.getShardIdsList().stream().map(ShardId::new).toList();
        return switch (request.getReadCase()) {
            case SCAN -> ShardQueue.oneByOne(shards, rows(request.getScan(), checkpoint));
            case TOTALS -> {
                Function<ShardId, GroupTotals> read = totals(request.getTotals(), checkpoint);
                yield request.getMergeTotals()
                        ? new MergedTotalsQueue(shards, read)
                        : ShardQueue.oneByOne(shards, read.andThen(EncodedRuns::of));
            }
            case READ_NOT_SET -> throw new MalformedException("a read of a later release");
        };
    }

    @Override
    public void plannedTotals(PlannedRequest request, StreamObserver<PlannedReply> out) {
        answer(out, () -> answers.planned(request, untilCancelled()));
    }

    /** The checkpoint of the current unary call. */
    private static Runnable untilCancelled() {
        Context call = Context.current();
        return () -> {
            if (call.isCancelled()) {
                throw nobodyWaits();
            }
        };
    }

    private static CancellationException nobodyWaits() {
        return new CancellationException("nobody waits for this answer");
    }

    @Override
    public void shortCalls(ShortCallsRequest request, StreamObserver<ShortCallsReply> out) {
        answer(out, () -> shortCalls);
    }

    /**
     * @param source is notified when the work gets on; that throws once nobody waits for it
     */
    private void stream(StreamObserver<ScanChunk> out, Function<Runnable, EncodedRuns> source) {
        ServerCallStreamObserver<ScanChunk> stream = (ServerCallStreamObserver<ScanChunk>) out;
        ScanAnswer answer = new ScanAnswer(stream, streams);
        Runnable checkpoint =
                () -> {
                    if (stream.isCancelled()) {
                        throw nobodyWaits();
                    }
                    answer.goesOn();
                };
        streams.execute(() -> answer.send(() -> source.apply(checkpoint)));
    }

    @Override
    public void names(NamesRequest request, StreamObserver<NamesReply> out) {
        answer(
                out,
                () -> answers.names(QuestionMessages.decode(request), request, untilCancelled()));
    }

    @Override
    public void namesInParts(NamesRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint ->
                        EncodedRuns.of(
                                NameParts.of(
                                                answers.names(
                                                        QuestionMessages.decode(request),
                                                        request,
                                                        checkpoint),
                                                ScanAnswer.CHUNK_BYTES)
                                        .stream()
                                        .map(NamesReply::toByteArray)));
    }

    @Override
    public void namesOfShards(NamesOfShardsRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint ->
                        EncodedRuns.of(
                                answers.names(request, checkpoint).map(ShardNames::toByteArray)));
    }

    @Override
    public void shardFiles(ShardFilesRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint -> {
                    PinnedFiles pinned = node.files(new ShardId(request.getShardId()));
                    FileRuns files = new FileRuns(pinned, request);
                    Iterator<MessageLite> runs =
                            Iterators.concat(
                                    Iterators.singletonIterator(files.head().build()), files);
                    return EncodedRuns.of(
                            Iterators.transform(runs, MessageLite::toByteArray), pinned::close);
                });
    }

    @Override
    public void filesOfShards(FilesOfShardsRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint -> {
                    FilesOfShards files =
                            new FilesOfShards(node, request.getShardsList(), checkpoint);
                    return EncodedRuns.of(files, files::close);
                });
    }

    @Override
    public void pendingWrites(
            PendingWritesRequest request, StreamObserver<PendingWritesReply> out) {
        answer(out, node::pendingWrites);
    }

    @Override
    public void exportLines(ExportLinesRequest request, StreamObserver<ScanChunk> out) {
        stream(
                out,
                checkpoint -> {
                    LineRuns lines = new LineRuns(node, request, checkpoint);
                    return EncodedRuns.of(lines, lines::close);
                });
    }

    @Override
    public void roots(RootsRequest request, StreamObserver<RootsReply> out) {
        answer(
                out,
                () -> {
                    RootsQuestion question = node.answerable(RootsCodec.decode(request));
                    List<OwnerRoot> roots = node.roots(question);
                    RootsReply.Builder reply = RootsReply.newBuilder();
                    for (int i = 0; i < roots.size(); i++) {
                        ShardId shard = question.shards().get(i).shard();
                        reply.addRoots(RootsCodec.encode(shard, roots.get(i)));
                    }
                    return reply.build();
                });
    }

    @Override
    public void runHop(HopOrder request, StreamObserver<HopProgress> out) {
        HopCall call =
                HopCall.hop(
                        node,
                        OrderCodec.decode(request, self, GrpcPeer.REPAIR_CALL_MAX),
                        request,
                        (ServerCallStreamObserver<HopProgress>) out);
        streams.execute(() -> hops.run(request, call));
    }

    @Override
    public void stopHop(StopHopRequest request, StreamObserver<StopHopReply> out) {
        answer(
                out,
                () -> {
                    hops.stop(request);
                    return StopHopReply.getDefaultInstance();
                });
    }

    @Override
    public void versions(VersionsRequest request, StreamObserver<VersionsReply> out) {
        answer(
                out,
                () -> {
                    AnsweredPoints answered =
                            node.versions(
                                    new ShardId(request.getShardId()),
                                    RepairMessages.points(request.getPointsList()));
                    byte[] rows = RowsCodec.encode(answered.rows());
                    return VersionsReply.newBuilder()
                            .setRows(UnsafeByteOperations.unsafeWrap(rows))
                            .setPoints(answered.points())
                            .build();
                });
    }

    @Override
    public void verify(VerifyRequest request, StreamObserver<VerifyReply> out) {
        ServerCallStreamObserver<VerifyReply> call = (ServerCallStreamObserver<VerifyReply>) out;
        call.setOnCancelHandler(() -> {}); // else onNext throws once it is cancelled
        streams.execute(() ->
                answer(
                        out,
                        () ->
                                RepairMessages.encode(
                                        node.verify(
                                                new ShardId(request.getShardId()),
                                                call::isCancelled))));
    }

    @Override
    public void reset(ResetOrder request, StreamObserver<HopProgress> out) {
        HopCall call;
        try {
            call =
                    HopCall.reset(
                            node,
                            OrderCodec.decode(request, self, GrpcPeer.REPAIR_CALL_MAX),
                            (ServerCallStreamObserver<HopProgress>) out);
        } catch (RuntimeException e) {
            out.onError(Failures.status(e).asRuntimeException());
            return;
        }
        streams.execute(call::run);
    }

    @Override
    public void ringEnded(RingEndedRequest request, StreamObserver<RingEndedReply> out) {
        answer(
                out,
                () -> {
                    node.ringEnded(OrderCodec.decode(request));
                    return RingEndedReply.getDefaultInstance();
                });
    }

    @Override
    public void ask(RepairQuestion request, StreamObserver<RepairAnswer> out) {
        answer(
                out,
                () -> {
                    NodeId source = new NodeId(Envelopes.ofCaller().getNodeId());
                    byte[] answer =
                            node.ask(
                                    source,
                                    request.getRepairId(),
                                    new ShardId(request.getShardId()),
                                    request.getQuestion().toByteArray());
                    return RepairAnswer.newBuilder().setAnswer(ByteString.copyFrom(answer)).build();
                });
    }

    @Override
    public StreamObserver<PushChunk> push(StreamObserver<PushReply> out) {
        return new PushIntake(node, out);
    }

    @Override
    public void filesHere(FilesHereRequest request, StreamObserver<FilesHereReply> out) {
        answer(
                out,
                () ->
                        FilesHereReply.newBuilder()
                                .addAllBytes(
                                        node.filesHere(
                                                request.getRepairId(),
                                                new ShardId(request.getShardId()),
                                                request.getFilesList().stream()
                                                        .map(RepairMessages::file)
                                                        .toList()))
                                .build());
    }

    @Override
    public StreamObserver<CopyChunk> copyShard(StreamObserver<CopyReply> out) {
        return new CopyIntake(node, out);
    }

    @Override
    public void gossip(WhisperProto request, StreamObserver<WhisperProto> out) {
        answer(
                out,
                () -> {
                    NodeId from = new NodeId(Envelopes.ofCaller().getNodeId());
                    return GossipMessages.encode(node.gossip(from, GossipMessages.decode(request)));
                });
    }

    @Override
    public void nodeStatus(NodeStatusRequest request, StreamObserver<NodeStatusReply> out) {
        answer(out, node::status);
    }

    @Override
    public void runningQueries(
            RunningQueriesRequest request, StreamObserver<RunningQueriesReply> out) {
        answer(out, () -> QueryMessages.encode(node.runningQueries()));
    }

    @Override
    public void killQuery(KillQueryRequest request, StreamObserver<KillQueryReply> out) {
        answer(
                out,
                () ->
                        KillQueryReply.newBuilder()
                                .setFound(node.killQuery(request.getId()))
                                .build());
    }

    @Override
    public void currentImage(CurrentImageRequest request, StreamObserver<CurrentImageReply> out) {
        answer(out, () -> CurrentImageReply.newBuilder().setImage(node.image().toProto()).build());
    }

    @Override
    public void awaitImage(AwaitImageRequest request, StreamObserver<AwaitImageReply> out) {
        answer(
                out,
                () -> {
                    node.awaitImage(request.getVersion());
                    return AwaitImageReply.getDefaultInstance();
                });
    }
}
