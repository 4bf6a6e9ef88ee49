package io.annealdb.data.warmup;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.data.peer.grpc.GrpcPeers;
import io.annealdb.data.peer.grpc.ShardAnswers;
import io.annealdb.data.peer.shortcall.ShortCallServer;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.Envelope;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.wire.Channels;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The way to the example's other node: short calls from this process to itself. There is no gRPC:
 * what needs it cannot be asked.
 */
final class ExampleWay implements Peers, Closeable {
    private static final byte[] KEY = new byte[32];

    /** As many calls as a statement of the warm-up makes at once. */
    private static final int CONNECTIONS = 3;

    private final Channels channels =
            new Channels(TransportSecurity.plaintext(), new Somebody(), () -> "");
    private final ShortCallServer server;
    private final GrpcPeers peers;

    /**
     * @param there what the other node answers from
     */
    ExampleWay(NodeId self, ShardReads there, Scheduler scheduler, InstantSource clock)
            throws IOException {
        ShardAnswers answers =
                new ShardAnswers(
                        there,
                        () -> {
                            throw new IllegalStateException("the example takes no points");
                        },
                        new AtomicLong()::incrementAndGet);
        InetAddress here = InetAddress.getLoopbackAddress();
        server =
                ShortCallServer.start(
                        here, 0, KEY, Optional.empty(), new Somebody(), answers::answer, scheduler);
        Here callee = new Here(new InetSocketAddress(here, server.port()));
        peers =
                new GrpcPeers(
                        self,
                        channels,
                        () -> ClusterImage.EMPTY,
                        scheduler::execute,
                        Duration.ZERO,
                        grpc ->
                                new ShortCalls(
                                        callee,
                                        Optional.empty(),
                                        new Somebody(),
                                        Runnable::run,
                                        clock));
        connect();
    }

    /** A call that finds no connection opens one for those that follow. */
    private void connect() {
        Peer there = peer(Example.PEER);
        List<ShardId> shard = List.of(new ShardId(2));
        ColumnQuestion.Fields question = new ColumnQuestion.Fields("load");
        List<Peer.Sent<Map<String, Set<FieldType>>>> atOnce = new ArrayList<>();
        for (int call = 0; call < 2 * CONNECTIONS; call++) {
            there.send(shard, question).ifPresent(atOnce::add);
        }
        for (Peer.Sent<Map<String, Set<FieldType>>> sent : atOnce) {
            try (sent) {
                sent.receive(new Ignored<>());
            }
        }
    }

    private static final class Ignored<A> implements Peer.Answers<A> {
        @Override
        public void answered(ShardId shard, A answer) {}

        @Override
        public void refused(ShardId shard, PeerException why) {}
    }

    private record Here(InetSocketAddress address) implements ShortCalls.Callee {
        @Override
        public Optional<ShortCalls.Place> find() {
            return Optional.of(new ShortCalls.Place(address, KEY, false, true));
        }

        @Override
        public void silent(Duration since) {
            // It is this process.
        }
    }

    /** Envelopes of the size that real ones have. */
    private static final class Somebody implements Identity {
        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder()
                    .setProtocolVersion(PROTOCOL_VERSION)
                    .setClock(Long.MAX_VALUE)
                    .setWall(Long.MAX_VALUE)
                    .setClusterId("00000000-0000-0000-0000-000000000000")
                    .setNodeId(1)
                    .setIncarnation(1)
                    .setImageVersion(1)
                    .build();
        }

        @Override
        public void incoming(Envelope envelope) {
            Identity.refuseForeign(envelope, envelope.getClusterId());
        }
    }

    @Override
    public Peer peer(NodeId node) {
        return peers.peer(node);
    }

    @Override
    public void close() {
        peers.close();
        server.close();
        channels.close();
    }
}
