package io.annealdb.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.NodeId;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.ImageReply;
import io.annealdb.proto.ImageRequest;
import io.annealdb.proto.MetaGrpc;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Node 3 is where node 2 is looked for. */
class AddresseeTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);
    private static final String REFUSAL =
            "UNAVAILABLE: data node 3 is at the address of data node 2";

    private final AtomicInteger served = new AtomicInteger();
    private final Channels ofNode =
            new Channels(TransportSecurity.plaintext(), new Node(1), () -> "r");
    private final Channels ofCommand = new Channels(Optional.empty(), new Node(0), () -> "r");

    @AfterEach
    void close() {
        ofNode.close();
        ofCommand.close();
    }

    @Test
    void aNodeRefusesCallsForAnotherBeforeTheyHaveAnEffect() throws IOException {
        try (WireServer server =
                WireServer.start(
                        ANY_PORT,
                        TransportSecurity.plaintext(),
                        new Node(3),
                        Runnable::run,
                        List.of(new Counting()))) {
            for (Channels channels : List.of(ofNode, ofCommand)) {
                assertThatThrownBy(() -> call(channels, 2, server.port())).hasMessage(REFUSAL);
                call(channels, 3, server.port());
            }
        }
        assertThat(served).hasValue(2);
    }

    @Test
    void theAnswerOfAnOlderNodeIsDroppedAndItsConnectionWithIt() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        ServerTransportFilter counting =
                new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes transport) {
                        connections.incrementAndGet();
                        return transport;
                    }
                };
        Server older =
                NettyServerBuilder.forAddress(ANY_PORT)
                        .addService(new Counting())
                        .addTransportFilter(counting)
                        .intercept(
                                new EnvelopeServerInterceptor(
                                        new Node(3), new CallerCheck(Optional.empty())))
                        .intercept(new IgnoringAddressee())
                        .build()
                        .start();
        try {
            assertThatThrownBy(() -> call(ofNode, 2, older.getPort())).hasMessage(REFUSAL);
            call(ofNode, 3, older.getPort());
            call(ofNode, 3, older.getPort());
            assertThat(connections).hasValue(2);

            assertThatThrownBy(() -> call(ofCommand, 2, older.getPort())).hasMessage(REFUSAL);
            assertThat(served).hasValue(4);
        } finally {
            older.shutdownNow().awaitTermination();
        }
    }

    /** A refusal would count as an answer, and the name would never be resolved again. */
    @Test
    void aNodeOfAnotherClusterIsNotReachedAlsoIfItHasTheNumber() throws IOException {
        try (WireServer server =
                WireServer.start(
                        ANY_PORT,
                        TransportSecurity.plaintext(),
                        new Node(2, "", "theirs"),
                        Runnable::run,
                        List.of(new Counting()))) {
            assertThatThrownBy(() -> call(ofNode, 2, server.port()))
                    .hasMessage(
                            "UNAVAILABLE: a node of cluster theirs is at the address of data node 2");
        }
    }

    @Test
    void aMetaNodeIsKnownByItsName() throws IOException {
        try (WireServer server =
                WireServer.start(
                        ANY_PORT,
                        TransportSecurity.plaintext(),
                        new Node(0, "süd"),
                        Runnable::run,
                        List.of(new Counting()))) {
            String address = "127.0.0.1:" + server.port();
            assertThatThrownBy(() -> call(ofNode.toMeta("nord", address)))
                    .hasMessage("UNAVAILABLE: meta node süd is at the address of meta node nord");
            call(ofNode.toMeta("süd", address));
        }
        assertThat(served).hasValue(1);
    }

    private static void call(Channels channels, int node, int port) {
        call(channels.to(new NodeId(node), "127.0.0.1:" + port));
    }

    private static void call(Channel channel) {
        MetaGrpc.newBlockingStub(channel)
                .withDeadlineAfter(50, TimeUnit.SECONDS)
                .image(ImageRequest.getDefaultInstance());
    }

    private final class Counting extends MetaGrpc.MetaImplBase {
        @Override
        public void image(ImageRequest request, StreamObserver<ImageReply> answer) {
            served.incrementAndGet();
            answer.onNext(ImageReply.getDefaultInstance());
            answer.onCompleted();
        }
    }

    private static final class IgnoringAddressee implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            headers.discardAll(Metadata.Key.of("anneal-node-bin", Metadata.BINARY_BYTE_MARSHALLER));
            return next.startCall(call, headers);
        }
    }

    private record Node(int id, String metaName, String cluster) implements Identity {
        Node(int id, String metaName) {
            this(id, metaName, "ours");
        }

        Node(int id) {
            this(id, "");
        }

        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder()
                    .setProtocolVersion(PROTOCOL_VERSION)
                    .setNodeId(id)
                    .setClusterId(cluster)
                    .setMetaNode(metaName)
                    .build();
        }

        @Override
        public void incoming(Envelope envelope) {
            Identity.refuseForeign(envelope, cluster);
        }
    }
}
