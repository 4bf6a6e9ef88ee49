package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.ColumnQuestion;
import io.grpc.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The kernel of a frozen process accepts connections, and nothing is ever said on them. */
@Timeout(30)
class FrozenPeerTest {
    @Test
    void aReadWithoutADeadlineEndsWithTheWatchdogsReason() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
                ServedCalls other = new ServedCalls("none", arguments -> null);
                ThreadScheduler threads = new ThreadScheduler("test")) {
            GrpcPeer peer = other.peerAt(frozen.getLocalPort());
            MetricRegistry metrics = new MetricRegistry();
            ReadWatchdog watchdog =
                    new ReadWatchdog(
                            node -> peer.bytesReceived(),
                            new PeerHealth(metrics),
                            node -> new CompletableFuture<>(),
                            metrics);
            threads.every(Duration.ofMillis(10), watchdog::tick);
            Context read = watchdog.watch(peer.node(), true);
            List<ShardId> shards = List.of(new ShardId(1), new ShardId(2));

            assertThatThrownBy(() ->
                            read.run(() -> peer.ask(shards, new ColumnQuestion.Fields("m"), null)))
                    .isInstanceOfSatisfying(
                            PeerException.class,
                            e -> assertThat(e.kind()).isEqualTo(PeerException.Kind.REROUTED));
        }
    }

    @Test
    void repliesCountAsBytesReceived() throws IOException {
        try (ServedCalls served = new ServedCalls("killQuery", arguments -> true)) {
            GrpcPeer peer = served.peer();
            assertThat(peer.bytesReceived()).isZero();
            assertThat(peer.killQuery(1)).isTrue();
            assertThat(peer.bytesReceived()).isPositive();
        }
    }
}
