package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.shortcall.ShortCallServer;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.wire.Channels;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.grpc.BindableService;
import io.grpc.Channel;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A data node that answers one kind of call, behind a real gRPC server; and a way to it. */
public final class ServedCalls implements Closeable {
    /** Answers a call, by its arguments. */
    interface Answer {
        Object to(Object[] arguments) throws IOException;
    }

    private static final byte[] KEY = {1, 2, 3};

    final ThreadScheduler scheduler = new ThreadScheduler("served");
    private final Channels channels =
            new Channels(TransportSecurity.plaintext(), new Anybody(), () -> "r");
    private final WireServer server;
    private final ShortCallServer shortCalls; // null: it takes none
    private final ShardAnswers answers; // as shortCalls

    /**
     * @param call name of the method of {@link NodeCalls} that is answered
     */
    ServedCalls(String call, Answer answer) throws IOException {
        NodeCalls node = answering(call, answer);
        answers = new ShardAnswers(node, node::copies, new AtomicLong()::incrementAndGet);
        shortCalls =
                ShortCallServer.start(
                        InetAddress.getLoopbackAddress(),
                        0,
                        KEY,
                        Optional.empty(),
                        new Anybody(),
                        answers::answer,
                        scheduler);
        ShortCallsReply place =
                ShortCallsReply.newBuilder()
                        .setPort(shortCalls.port())
                        .setKey(ByteString.copyFrom(KEY))
                        .setSignsOfLife(true)
                        .setTakesWrites(true)
                        .setTakesGroupedWrites(true)
                        .build();
        server = serve(new DataNodeService(node, new NodeId(2), scheduler, answers, place));
    }

    /**
     * @param service made with what its streams run on
     */
    ServedCalls(Function<Scheduler, BindableService> service) throws IOException {
        shortCalls = null;
        answers = null;
        server = serve(service.apply(scheduler));
    }

    /** How many short calls have come. */
    long calls() {
        return answers.calls();
    }

    private WireServer serve(BindableService service) throws IOException {
        return WireServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                TransportSecurity.plaintext(),
                new Anybody(),
                scheduler,
                List.of(service));
    }

    private static NodeCalls answering(String call, Answer answer) {
        return (NodeCalls)
                Proxy.newProxyInstance(
                        NodeCalls.class.getClassLoader(),
                        new Class<?>[] {NodeCalls.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals(call)) {
                                return answer.to(arguments);
                            }
                            throw new AssertionError(method + " was called");
                        });
    }

    Channel channel() {
        return channels.to("127.0.0.1:" + server.port());
    }

    /** It, as another node reads it. */
    GrpcPeer peer() {
        return peerAt(server.port());
    }

    GrpcPeer peerAt(int port) {
        return new GrpcPeer(
                new NodeId(1),
                new NodeId(2),
                "127.0.0.1:" + port,
                channels,
                scheduler::execute,
                Duration.ofSeconds(10),
                callee ->
                        new ShortCalls(
                                callee,
                                Optional.empty(),
                                new Anybody(),
                                scheduler::execute,
                                InstantSource.system()));
    }

    @Override
    public void close() {
        if (shortCalls != null) {
            shortCalls.close();
        }
        channels.close();
        server.close();
        scheduler.close();
    }

    /** Knows nobody, and refuses nobody. */
    public static final class Anybody implements Identity {
        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder().setProtocolVersion(PROTOCOL_VERSION).build();
        }

        @Override
        public void incoming(Envelope envelope) {}
    }
}
