package io.annealdb.data.peer.grpc;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Small writes go to a peer in short calls once there is a connection, large ones never. */
@Timeout(30)
class ShortWritesTest {
    private static final Stamp STAMP = new Stamp(5, 1, 1);

    private final AtomicInteger shortCalls = new AtomicInteger();
    private final AtomicInteger others = new AtomicInteger();

    private static ShardWrite write(int rows) {
        Rows.Builder out = Rows.builder();
        for (int row = 0; row < rows; row++) {
            out.add(
                    SeriesKey.ofCanonical("m,h=a" + row * 7919L % 65_537),
                    row,
                    STAMP,
                    Map.of("v", new FieldValue.FloatValue(Math.sin(row))));
        }
        return new ShardWrite(new ShardId(1), 2, out.build(), true, 3);
    }

    private ReplicaStore store(Function<ShardWrite, ReplicaReply> answer) {
        return new ReplicaStore() {
            @Override
            public ReplicaReply write(ShardWrite write) {
                boolean isShort =
                        StackWalker.getInstance()
                                .walk(frames ->
                                        frames.anyMatch(frame ->
                                                frame.getClassName().endsWith("ServedCaller")));
                (isShort ? shortCalls : others).incrementAndGet();
                return answer.apply(write);
            }

            @Override
            public ReplicaReply delete(ShardDelete delete) {
                throw new AssertionError("nothing is deleted");
            }
        };
    }

    private void awaitShortCalls(GrpcPeer peer) {
        await().untilAsserted(() -> {
            peer.write(write(1)).join();
            assertThat(shortCalls).hasPositiveValue();
        });
    }

    @Test
    void whatIsStoredIsAnsweredEitherWay() throws IOException {
        ReplicaReply stored = new ReplicaReply.Stored(List.of(), 4);
        ReplicaStore store =
                store(write -> {
                    assertThat(write.ownerEpoch()).isEqualTo(3);
                    assertThat(write.rows().stampAt(0)).isEqualTo(STAMP);
                    return stored;
                });
        try (ServedCalls served = new ServedCalls("copies", asked -> store)) {
            GrpcPeer peer = served.peer();
            await().untilAsserted(() -> {
                assertThat(peer.write(write(3)).join()).isEqualTo(stored);
                assertThat(shortCalls).hasPositiveValue();
            });
            others.set(0);
            assertThat(peer.write(write(20_000)).join()).isEqualTo(stored);
            assertThat(others).hasValue(1);
            peer.close();
        }
    }

    @Test
    void aRefusalSaysWhy() throws IOException {
        ReplicaStore store =
                store(write -> {
                    throw new RefusedException("this node is read-only");
                });
        try (ServedCalls served = new ServedCalls("copies", asked -> store)) {
            GrpcPeer peer = served.peer();
            await().untilAsserted(() -> {
                assertThatThrownBy(() -> peer.write(write(3)).join())
                        .hasCauseInstanceOf(PeerException.class)
                        .hasMessageContaining("this node is read-only");
                assertThat(shortCalls).hasPositiveValue();
            });
            peer.close();
        }
    }

    @Test
    void whatWouldNeedManyCallsInTurnDoesNotWaitForThem() throws IOException {
        CountDownLatch goOn = new CountDownLatch(1);
        ReplicaStore store =
                store(write -> {
                    if (write.rows().size() == 2) {
                        awaitUninterruptibly(goOn);
                    }
                    return ReplicaReply.Stored.ALL;
                });
        try (ServedCalls served = new ServedCalls("copies", asked -> store)) {
            GrpcPeer peer = served.peer();
            awaitShortCalls(peer);
            long before = served.calls();
            peer.write(write(2));
            await().until(() -> served.calls() == before + 1);
            shortCalls.set(0);
            ShardWrite write = write(1_000);
            List<CompletableFuture<ReplicaReply>> waiting =
                    IntStream.range(0, 50).mapToObj(i -> peer.write(write)).toList();

            goOn.countDown();

            assertThat(waiting).allMatch(each -> each.join().equals(ReplicaReply.Stored.ALL));
            assertThat(shortCalls).hasValueBetween(4, 17);
            peer.close();
        }
    }

    /** One that is refused fails alone. */
    @Test
    void whatWaitsForAShardGoesTogether() throws IOException {
        CountDownLatch goOn = new CountDownLatch(1);
        AtomicInteger stored = new AtomicInteger();
        ReplicaStore store =
                store(write -> {
                    if (write.rows().size() == 2) {
                        awaitUninterruptibly(goOn);
                    } else if (write.rows().size() == 3) {
                        throw new RefusedException("no room for three");
                    }
                    stored.incrementAndGet();
                    return ReplicaReply.Stored.ALL;
                });
        try (ServedCalls served = new ServedCalls("copies", asked -> store)) {
            GrpcPeer peer = served.peer();
            awaitShortCalls(peer);
            long before = served.calls();
            CompletableFuture<ReplicaReply> first = peer.write(write(2));
            await().until(() -> served.calls() == before + 1);
            stored.set(0);
            List<CompletableFuture<ReplicaReply>> others =
                    IntStream.range(0, 50)
                            .mapToObj(i -> peer.write(write(i == 7 ? 3 : 1)))
                            .toList();
            goOn.countDown();
            first.join();
            for (int i = 0; i < others.size(); i++) {
                if (i == 7) {
                    assertThatThrownBy(others.get(i)::join)
                            .hasMessageContaining("no room for three");
                } else {
                    assertThat(others.get(i).join()).isEqualTo(ReplicaReply.Stored.ALL);
                }
            }
            assertThat(stored).hasValue(50);
            assertThat(served.calls()).isEqualTo(before + 2);
            peer.close();
        }
    }
}
