package io.annealdb.wire;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import io.annealdb.points.NodeId;
import io.annealdb.wire.light.LightChannel;
import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.RefusalLog;
import io.annealdb.wire.tls.SocketTls;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** One connection to each address, opened when first needed. Any thread may use it. */
public final class Channels implements Closeable {
    /** Long enough for a connection to a peer that is back; short against a call's deadline. */
    private static final long RECONNECT_MILLIS_MAX = 200;

    /** Nobody refuses a connection to the address of a container that is gone. */
    private static final int CONNECT_MILLIS_MAX = 4_000;

    private final Supplier<ChannelCredentials> credentials;
    private final List<ClientInterceptor> interceptors;
    private final RefusalLog refusals = new RefusalLog("gRPC");
    private final Map<String, ManagedChannel> byAddress = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> received = new ConcurrentHashMap<>();
    private final PortProbes probes =
            new PortProbes(
                    Duration.ofMillis(RECONNECT_MILLIS_MAX),
                    probe -> Thread.ofPlatform().name("port-probe").daemon().start(probe));
    private final Reconnections reconnections = new Reconnections();
    private volatile boolean closed;

    /** Of a command alone, by address; null for a node. */
    private final Function<String, Channel> light;

    /**
     * @param requestIds a fresh id for each call that has none yet
     */
    public Channels(TransportSecurity security, Identity identity, Supplier<String> requestIds) {
        this.credentials = security::client;
        this.interceptors = interceptors(identity, requestIds);
        this.light = null;
        security.tls().ifPresent(tls -> tls.onRenewal(this::renew));
    }

    /**
     * For a command, which mostly asks little and ends: its first calls go by a {@link
     * LightChannel}.
     *
     * @param tls empty: in clear
     */
    public Channels(Optional<ClusterTls> tls, Identity identity, Supplier<String> requestIds) {
        this.credentials = Suppliers.memoize(() -> TransportSecurity.client(tls));
        this.interceptors = interceptors(identity, requestIds);
        Optional<SocketTls> sockets = tls.map(own -> new SocketTls(own, "gRPC"));
        Map<String, Channel> opened = new ConcurrentHashMap<>();
        Function<String, Channel> open =
                address ->
                        new LightChannel(
                                address,
                                sockets,
                                WireServer.MESSAGE_BYTES_MAX,
                                () -> awaited(address));
        this.light = address -> opened.computeIfAbsent(address, open);
    }

    private static List<ClientInterceptor> interceptors(
            Identity identity, Supplier<String> requestIds) {
        return List.of(
                new EnvelopeClientInterceptor(identity, requestIds),
                new HandshakeClientInterceptor());
    }

    /** The next calls go over new connections; those under way end on the old ones. */
    private void renew() {
        byAddress.values().forEach(ManagedChannel::enterIdle);
    }

    /**
     * The connection to an address. gRPC waits up to two minutes before it tries a lost peer again,
     * and until then fails every call; here a call is a reason to try at once, and waits for a
     * moment to see whether the peer is back.
     *
     * @param address {@code host:port}
     */
    public Channel to(String address) {
        return ClientInterceptors.intercept(
                light == null ? awaited(address) : light.apply(address), interceptors);
    }

    /**
     * As {@link #to(String)}, for a thread that may not wait: a call to a lost peer fails at once.
     */
    public Channel at(String address) {
        return ClientInterceptors.intercept(
                light == null ? retried(address) : light.apply(address), interceptors);
    }

    /** As {@link #to(String)}, for calls that no other data node may answer. */
    public Channel to(NodeId node, String address) {
        return only(Addressee.dataNode(node.value()), address, to(address));
    }

    /**
     * As {@link #to(NodeId, String)}, without the wait while the address refuses connections: each
     * query tries an owner that is down, if no other has its shard. For a node alone.
     */
    public Channel toPeer(NodeId node, String address) {
        Channel channel = awaited(address, probes::refuses);
        return only(
                Addressee.dataNode(node.value()),
                address,
                ClientInterceptors.intercept(channel, interceptors));
    }

    /** As {@link #at(String)}, for calls that no other data node may answer. */
    public Channel at(NodeId node, String address) {
        return only(Addressee.dataNode(node.value()), address, at(address));
    }

    /** As {@link #to(String)}, for calls that no other meta node may answer. */
    public Channel toMeta(String name, String address) {
        return only(Addressee.metaNode(name), address, to(address));
    }

    /** As {@link #at(String)}, for calls that no other meta node may answer. */
    public Channel atMeta(String name, String address) {
        return only(Addressee.metaNode(name), address, at(address));
    }

    /** From an address so far, but for light calls; it grows as long as the node responds. */
    public long bytesReceived(String address) {
        return counter(address).get();
    }

    private AtomicLong counter(String address) {
        return received.computeIfAbsent(address, first -> new AtomicLong());
    }

    private Channel only(String node, String address, Channel channel) {
        return ClientInterceptors.intercept(
                channel, new Addressee(node, why -> misdirected(address, why)));
    }

    /** The connection would stay as long as the wrong node runs: the name is resolved again. */
    private void misdirected(String address, String why) {
        refusals.failed(address, why);
        ManagedChannel channel = byAddress.get(address);
        if (channel != null) {
            channel.enterIdle();
        }
    }

    private Channel awaited(String address) {
        return awaited(address, _ -> CompletableFuture.completedFuture(false));
    }

    /**
     * @param refuses whether an address is known to refuse connections, so that a wait is in vain
     */
    private Channel awaited(String address, Function<String, Future<Boolean>> refuses) {
        ManagedChannel channel = retried(address);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            awaitChange(channel, refuses.apply(address));
        }
        return channel;
    }

    private ManagedChannel retried(String address) {
        ManagedChannel channel = byAddress.computeIfAbsent(address, this::open);
        if (closed) {
            channel.shutdownNow(); // its calls fail, as those that were under way
        } else if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return channel;
    }

    private void awaitChange(ManagedChannel channel, Future<Boolean> refused) {
        Stopwatch waited = Stopwatch.createStarted();
        try {
            if (!refused.get(RECONNECT_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                reconnections.await(
                        channel, Duration.ofMillis(RECONNECT_MILLIS_MAX).minus(waited.elapsed()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // The call itself will say how the channel stands.
        }
    }

    private ManagedChannel open(String address) {
        // A URI's path has no brackets, and so no IPv6 address, unless they are escaped.
        String target =
                "dns:///" + address.replace("%", "%25").replace("[", "%5B").replace("]", "%5D");
        return NettyChannelBuilder.forTarget(target, credentials.get())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                .withOption(ChannelOption.RECVBUF_ALLOCATOR, ReceivedBytes.into(counter(address)))
                .maxInboundMessageSize(WireServer.MESSAGE_BYTES_MAX)
                // A dead connection is replaced soon: a hint queue may wait for its peer. Also one
                // without calls: a frozen peer accepts a connection that never gets ready, and may
                // come back elsewhere without closing it.
                .keepAliveWithoutCalls(true)
                .keepAliveTime(20, TimeUnit.SECONDS)
                .keepAliveTimeout(5, TimeUnit.SECONDS)
                .build();
    }

    @Override
    public void close() {
        closed = true;
        byAddress.values().forEach(ManagedChannel::shutdownNow);
    }
}
