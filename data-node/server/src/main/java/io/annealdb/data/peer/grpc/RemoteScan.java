package io.annealdb.data.peer.grpc;

import com.google.common.collect.AbstractIterator;
import com.google.protobuf.ByteString;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.PeerException;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesColumns;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.DeleteInShardsRequest;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.ReadShardsRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.TotalsRequest;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/** A scan at a peer: chunks are asked for one by one as they are read. For one thread. */
final class RemoteScan implements ColumnStream {
    /** Six signs of life are missing: the peer's disk hangs, and another owner is asked. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(30);

    private final NodeId node;
    private final Context.CancellableContext context;
    private final AskedChunks<?> chunks;
    private Iterator<ByteString> runs = List.<ByteString>of().iterator();
    private boolean closed;

    private RemoteScan(NodeId node, Context.CancellableContext context, AskedChunks<?> chunks) {
        this.node = node;
        this.context = context;
        this.chunks = chunks;
    }

    /** Begins the scan, and waits for its first rows: a refusal is thrown here. */
    static RemoteScan start(NodeId node, Channel channel, ScanRequest request) {
        return start(node, channel, SILENCE_MAX, request);
    }

    static RemoteScan start(
            NodeId node, Channel channel, Duration silenceMax, ScanRequest request) {
        return RemoteScan.<ScanRequest>start(
                node, silenceMax, answer -> DataNodeGrpc.newStub(channel).scan(request, answer));
    }

    /** The same of totals: what comes is not columns, but {@link #nextBytes}. */
    static RemoteScan start(NodeId node, Channel channel, TotalsRequest request) {
        return RemoteScan.<TotalsRequest>start(
                node, SILENCE_MAX, answer -> DataNodeGrpc.newStub(channel).totals(request, answer));
    }

    /** The same of names: each run is a reply. */
    static RemoteScan start(NodeId node, Channel channel, NamesRequest request) {
        return RemoteScan.<NamesRequest>start(
                node,
                SILENCE_MAX,
                answer -> DataNodeGrpc.newStub(channel).namesInParts(request, answer));
    }

    /** The same of several shards: each run is what one of them answers. */
    static RemoteScan start(NodeId node, Channel channel, NamesOfShardsRequest request) {
        return RemoteScan.<NamesOfShardsRequest>start(
                node,
                SILENCE_MAX,
                answer -> DataNodeGrpc.newStub(channel).namesOfShards(request, answer));
    }

    /** The same of several shards in order; it does not wait, so a refusal is thrown later. */
    static RemoteScan send(NodeId node, Channel channel, ReadShardsRequest request) {
        return RemoteScan.<ReadShardsRequest>send(
                node,
                SILENCE_MAX,
                answer -> DataNodeGrpc.newStub(channel).readShards(request, answer));
    }

    /**
     * The same of a delete: each run is a shard's answer, and even the first has to come in time.
     */
    static RemoteScan send(
            NodeId node, Channel channel, Duration silenceMax, DeleteInShardsRequest request) {
        return RemoteScan.<DeleteInShardsRequest>send(
                node,
                silenceMax,
                answer ->
                        DataNodeGrpc.newStub(channel)
                                .deleteInShards(request, answer.fromTheStart()));
    }

    private static <Q> RemoteScan start(
            NodeId node, Duration silenceMax, Consumer<AskedChunks<Q>> call) {
        RemoteScan scan = send(node, silenceMax, call);
        scan.hasNext();
        return scan;
    }

    private static <Q> RemoteScan send(
            NodeId node, Duration silenceMax, Consumer<AskedChunks<Q>> call) {
        Context.CancellableContext context = Context.current().withCancellation();
        AskedChunks<Q> chunks = new AskedChunks<>(silenceMax);
        context.run(() -> call.accept(chunks));
        return new RemoteScan(node, context, chunks);
    }

    @Override
    public boolean hasNext() {
        try {
            while (!closed && !runs.hasNext()) {
                ScanChunk chunk = chunks.next();
                if (chunk == null) {
                    close();
                    return false;
                }
                runs = chunk.getRunsList().iterator();
            }
            return !closed;
        } catch (StatusRuntimeException e) {
            close();
            throw Failures.peer(node, e);
        }
    }

    /** The next run as it was sent. */
    byte[] nextBytes() {
        if (!hasNext()) {
            throw new NoSuchElementException("the scan is over");
        }
        return runs.next().toByteArray();
    }

    /** The runs as they were sent. */
    Iterator<byte[]> bytes() {
        return new AbstractIterator<>() {
            @Override
            protected byte[] computeNext() {
                return RemoteScan.this.hasNext() ? nextBytes() : endOfData();
            }
        };
    }

    @Override
    public SeriesColumns next() {
        try {
            return ReadMessages.rows(node, nextBytes());
        } catch (PeerException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            context.cancel(null);
        }
    }
}
