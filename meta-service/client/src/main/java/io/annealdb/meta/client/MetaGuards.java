package io.annealdb.meta.client;

import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.PeerRequest;
import io.annealdb.wire.Channels;
import io.annealdb.wire.LivenessGuard;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Channels to meta nodes whose calls fail soon if the node is frozen. Any thread may use it. */
final class MetaGuards {
    private static final Duration PROBE_MAX = Duration.ofSeconds(1);

    private final Channels channels;
    private final Duration probeEvery;
    private final Map<String, LivenessGuard> guards = new ConcurrentHashMap<>();

    MetaGuards(Channels channels, Duration probeEvery) {
        this.channels = channels;
        this.probeEvery = probeEvery;
    }

    /** As {@link Channels#to(String)}. */
    Channel to(String address) {
        return guarded(channels.to(address), address);
    }

    /** As {@link Channels#at(String)}. */
    Channel at(String address) {
        return guarded(channels.at(address), address);
    }

    private Channel guarded(Channel channel, String address) {
        return ClientInterceptors.intercept(channel, guards.computeIfAbsent(address, this::guard));
    }

    private LivenessGuard guard(String address) {
        return new LivenessGuard(
                probeEvery,
                () ->
                        MetaGrpc.newFutureStub(channels.at(address))
                                .withDeadlineAfter(PROBE_MAX.toMillis(), TimeUnit.MILLISECONDS)
                                .peer(PeerRequest.getDefaultInstance()),
                () -> channels.bytesReceived(address));
    }
}
