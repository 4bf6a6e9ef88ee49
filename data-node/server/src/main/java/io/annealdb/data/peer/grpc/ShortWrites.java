package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.points.NodeId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.parallel.GroupedWork;
import io.annealdb.proto.GroupedWrites;
import io.annealdb.proto.ShortAnswer;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.proto.ShortQuestion;
import io.annealdb.proto.WriteAnswer;
import io.annealdb.proto.WriteRequest;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Small writes to a peer, in short calls over connections of their own: reads, which may take long,
 * do not delay them. Fresh ones that wait for the same shard go together.
 */
final class ShortWrites implements Closeable {
    /**
     * Of the rows in a call: longer ones are worth gRPC's layers, and this much never waits for
     * room in a socket.
     */
    private static final int BYTES_MAX = 32 << 10;

    /** Each waits for the peer's fsync: writes that would need more calls go at once, over gRPC. */
    private static final int CALLS_IN_TURN_MAX = 4;

    /** As many shards at once. */
    private static final int THREADS_MAX = 16;

    /**
     * @param answer completed once there is one, or is to come over gRPC
     */
    private record Waiting(
            WriteRequest request,
            Function<WriteRequest, CompletableFuture<ReplicaReply>> overGrpc,
            CompletableFuture<CompletableFuture<ReplicaReply>> answer) {
        int bytes() {
            return request.getRows().size();
        }

        void sendOverGrpc() {
            answer.complete(overGrpc.apply(request));
        }

        void fail(RuntimeException why) {
            answer.complete(CompletableFuture.failedFuture(why));
        }
    }

    private final NodeId node;
    private final Executor callbacks;
    private final Function<Predicate<ShortCallsReply>, Optional<ShortCalls.Place>> place;
    private final Duration timeout;
    private final ShortCalls calls;
    private final GroupedWork<Long, Waiting> waiting; // by shard
    private volatile boolean takesGroups; // as far as the last connection has shown

    /**
     * @param place where the peer takes short calls, if it takes those that are wanted
     * @param timeout a write is not waited for any longer than over gRPC
     * @param callbacks may wait for the peer
     */
    ShortWrites(
            NodeId node,
            Function<Predicate<ShortCallsReply>, Optional<ShortCalls.Place>> place,
            Duration timeout,
            Executor callbacks,
            Function<ShortCalls.Callee, ShortCalls> shortCalls) {
        this.node = node;
        this.callbacks = callbacks;
        this.place = place;
        this.timeout = timeout;
        this.calls = shortCalls.apply(new Called());
        this.waiting = new GroupedWork<>(callbacks, THREADS_MAX, (shard, all) -> sendAll(all));
    }

    private final class Called implements ShortCalls.Callee {
        @Override
        public Optional<ShortCalls.Place> find() {
            return place.apply(peer -> {
                takesGroups = peer.getTakesGroupedWrites();
                return peer.getTakesWrites();
            });
        }

        @Override
        public void silent(Duration since) {
            if (since.compareTo(timeout) >= 0) {
                throw new PeerException(node, Kind.TIMED_OUT, "no answer in time");
            }
        }
    }

    /**
     * @param overGrpc makes the call where no connection is at hand, or one ends: the peer may have
     *     stored the write then, but under the same stamp twice is once
     */
    CompletableFuture<ReplicaReply> write(
            WriteRequest request,
            Function<WriteRequest, CompletableFuture<ReplicaReply>> overGrpc) {
        Waiting write = new Waiting(request, overGrpc, new CompletableFuture<>());
        if (write.bytes() > BYTES_MAX) {
            return overGrpc.apply(request);
        }
        if (takesGroups && request.getFresh()) {
            waiting.add(request.getShardId(), write);
        } else {
            callbacks.execute(() -> send(List.of(write)));
        }
        return write.answer.thenCompose(Function.identity());
    }

    private void sendAll(List<Waiting> writes) {
        List<List<Waiting>> parts = parts(writes);
        int inTurn = Math.min(parts.size(), CALLS_IN_TURN_MAX);
        parts.subList(inTurn, parts.size()).forEach(part -> part.forEach(Waiting::sendOverGrpc));
        parts.subList(0, inTurn).forEach(this::send);
    }

    private static List<List<Waiting>> parts(List<Waiting> writes) {
        List<List<Waiting>> parts = new ArrayList<>(1);
        int begin = 0;
        int bytes = 0;
        for (int next = 0; next < writes.size(); next++) {
            bytes += writes.get(next).bytes();
            if (bytes > BYTES_MAX) {
                parts.add(writes.subList(begin, next));
                begin = next;
                bytes = writes.get(next).bytes();
            }
        }
        parts.add(writes.subList(begin, writes.size()));
        return parts;
    }

    private void send(List<Waiting> writes) {
        List<WriteAnswer> answers;
        try {
            answers = ask(question(writes));
            if (!answers.isEmpty() && answers.size() != writes.size()) {
                throw new MalformedException(
                        answers.size() + " answers to " + writes.size() + " writes");
            }
        } catch (RuntimeException | Error e) {
            writes.forEach(write -> write.fail(Failures.peer(node, e)));
            return;
        }
        if (answers.isEmpty()) {
            writes.forEach(Waiting::sendOverGrpc);
            return;
        }
        for (int i = 0; i < answers.size(); i++) {
            answered(writes.get(i), answers.get(i));
        }
    }

    private static ShortQuestion question(List<Waiting> writes) {
        ShortQuestion.Builder question = ShortQuestion.newBuilder();
        if (writes.size() == 1) {
            return question.setWrite(writes.get(0).request).build();
        }
        GroupedWrites.Builder group = GroupedWrites.newBuilder();
        writes.forEach(write -> group.addWrites(write.request));
        return question.setWrites(group).build();
    }

    /**
     * @return none if there is no connection, or it has ended
     */
    private List<WriteAnswer> ask(ShortQuestion question) {
        Optional<ShortCalls.Sent> call = calls.send(question.toByteArray());
        if (call.isEmpty()) {
            return List.of();
        }
        try (ShortCalls.Sent sent = call.get()) {
            ShortAnswer answer = ShortAnswer.parseFrom(sent.answer());
            return question.hasWrites() ? answer.getWritesList() : List.of(toOne(answer));
        } catch (IOException e) {
            return List.of();
        }
    }

    private static WriteAnswer toOne(ShortAnswer answer) {
        WriteAnswer.Builder one =
                WriteAnswer.newBuilder().setFailure(answer.getFailure()).setWhy(answer.getWhy());
        if (answer.hasWritten()) {
            one.setWritten(answer.getWritten());
        }
        return one.build();
    }

    private void answered(Waiting write, WriteAnswer answer) {
        ReplicaReply reply;
        try {
            reply = WriteMessages.decode(node, answer);
        } catch (RuntimeException e) {
            write.fail(Failures.peer(node, e));
            return;
        }
        write.answer.complete(CompletableFuture.completedFuture(reply));
    }

    /** Calls that are under way end. */
    @Override
    public void close() {
        calls.close();
    }
}
