package io.annealdb.wire.light;

import io.annealdb.wire.tls.SocketTls;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Makes the first plain calls to an address over sockets of their own, and leaves all others to
 * gRPC's channel. Any thread may use it.
 */
public final class LightChannel extends Channel {
    /** For more, a connection that stays is worth what it takes to load. */
    public static final int CALLS_MAX = 8;

    private final String address;
    private final Optional<SocketTls> tls;
    private final int answerBytesMax;
    private final Supplier<Channel> full;
    private final AtomicInteger callsLeft = new AtomicInteger(CALLS_MAX);

    /**
     * @param address {@code host:port}
     * @param tls empty: in clear
     * @param full gRPC's channel to the same address
     */
    public LightChannel(
            String address, Optional<SocketTls> tls, int answerBytesMax, Supplier<Channel> full) {
        this.address = address;
        this.tls = tls;
        this.answerBytesMax = answerBytesMax;
        this.full = full;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        if (!isPlain(method, options) || callsLeft.getAndDecrement() <= 0) {
            return fullCall(method, options);
        }
        return new LightCall<>(
                method,
                options,
                new Http2Exchange(address, tls, answerBytesMax),
                () -> fullCall(method, options));
    }

    private <Q, A> ClientCall<Q, A> fullCall(MethodDescriptor<Q, A> method, CallOptions options) {
        callsLeft.set(0);
        return full.get().newCall(method, options);
    }

    /** Nothing but its deadline ends such a call while a node is silent. */
    private static boolean isPlain(MethodDescriptor<?, ?> method, CallOptions options) {
        return method.getType() == MethodDescriptor.MethodType.UNARY
                && options.getDeadline() != null
                && !options.isWaitForReady()
                && options.getCompressor() == null
                && options.getCredentials() == null
                && Context.current() == Context.ROOT
                && System.getProperty("https.proxyHost") == null;
    }

    @Override
    public String authority() {
        return address;
    }
}
