package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.DeleteInShardsRequest;
import io.annealdb.proto.DeleteRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.WriteReply;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A delete goes to all shards of a peer in one call. */
@Timeout(30)
class RemoteDeletesTest {
    private static final Delete DELETE =
            new Delete(new Stamp(5, 1, 1), new SeriesPredicate.MeasurementIs("m"), 0, 9);
    private static final List<ShardDelete> TARGETS =
            List.of(
                    new ShardDelete(Optional.empty(), 2, DELETE, true, false, 9, 0),
                    new ShardDelete(Optional.of(new ShardId(7)), 2, DELETE, true, true, 0, 3),
                    ShardDelete.late(new ShardId(8), 2, DELETE, 4));

    private final List<ShardDelete> received = new CopyOnWriteArrayList<>();

    private static List<Object> outcomes(List<CompletableFuture<ReplicaReply>> replies) {
        return Each.map(replies, reply -> reply.handle(RemoteDeletesTest::outcome).join());
    }

    private static Object outcome(ReplicaReply reply, Throwable failure) {
        return failure == null ? reply : ((PeerException) PeerException.causeOf(failure)).kind();
    }

    @Test
    void eachShardHasItsOwnAnswer() throws IOException {
        ReplicaStore store =
                new ReplicaStore() {
                    @Override
                    public ReplicaReply write(ShardWrite write) {
                        throw new AssertionError("nothing is written");
                    }

                    @Override
                    public ReplicaReply delete(ShardDelete delete) {
                        received.add(delete);
                        if (delete.retry()) {
                            throw new RefusedException("the disk is full");
                        }
                        return new ReplicaReply.Shadowed(received.size());
                    }
                };
        try (ServedCalls served = new ServedCalls("copies", asked -> store)) {
            assertThat(outcomes(served.peer().delete(TARGETS)))
                    .containsExactly(
                            new ReplicaReply.Shadowed(1),
                            PeerException.Kind.REFUSED,
                            new ReplicaReply.Shadowed(3));
            assertThat(received).isEqualTo(TARGETS);
        }
    }

    @Test
    void aPeerOfAnEarlierReleaseGetsACallForEach() throws IOException {
        DataNodeGrpc.DataNodeImplBase earlier =
                new DataNodeGrpc.DataNodeImplBase() {
                    @Override
                    public void delete(DeleteRequest request, StreamObserver<WriteReply> out) {
                        received.add(WriteMessages.decode(request));
                        out.onNext(WriteMessages.encode(ReplicaReply.Stored.ALL));
                        out.onCompleted();
                    }
                };
        try (ServedCalls served = new ServedCalls(scheduler -> earlier)) {
            assertThat(outcomes(served.peer().delete(TARGETS)))
                    .containsOnly(ReplicaReply.Stored.ALL);
            assertThat(received).isEqualTo(TARGETS);
        }
    }

    @Test
    void aPeerThatNeverAnswersFailsForAllShards() throws IOException {
        DataNodeGrpc.DataNodeImplBase hanging =
                new DataNodeGrpc.DataNodeImplBase() {
                    @Override
                    public void deleteInShards(
                            DeleteInShardsRequest request, StreamObserver<ScanChunk> out) {}
                };
        try (ServedCalls served = new ServedCalls(scheduler -> hanging)) {
            RemoteDeletes call = new RemoteDeletes(served.peer(), TARGETS);
            assertThat(outcomes(call.send(Duration.ofMillis(50), Runnable::run)))
                    .containsOnly(PeerException.Kind.TIMED_OUT);
        }
    }
}
