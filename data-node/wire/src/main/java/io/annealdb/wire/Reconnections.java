package io.annealdb.wire;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Waits for channels that have failed to connect again. gRPC keeps a listener until then, which may
 * be days, so all callers share one. Any thread may use it.
 */
final class Reconnections {
    private final Map<ManagedChannel, CountDownLatch> awaited = new ConcurrentHashMap<>();

    /** Returns when the channel's state is another than failed, or the time is over. */
    void await(ManagedChannel channel, Duration timeout) throws InterruptedException {
        CountDownLatch own = new CountDownLatch(1);
        CountDownLatch shared = awaited.putIfAbsent(channel, own);
        if (shared == null) {
            shared = own;
            channel.notifyWhenStateChanged(
                    ConnectivityState.TRANSIENT_FAILURE,
                    () -> {
                        awaited.remove(channel);
                        own.countDown();
                    });
        }
        shared.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
}
