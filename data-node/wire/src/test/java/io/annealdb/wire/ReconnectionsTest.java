package io.annealdb.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReconnectionsTest {
    @Test
    void anOutageLeavesOneListenerHoweverManyCallsWait() throws InterruptedException {
        Reconnections reconnections = new Reconnections();
        Failed channel = new Failed();
        for (int call = 0; call < 100; call++) {
            reconnections.await(channel, Duration.ZERO);
        }
        assertThat(channel.listeners).hasSize(1);

        channel.listeners.removeFirst().run();
        reconnections.await(channel, Duration.ZERO);

        assertThat(channel.listeners).as("of the next outage").hasSize(1);
    }

    private static final class Failed extends ManagedChannel {
        final List<Runnable> listeners = new ArrayList<>();

        @Override
        public void notifyWhenStateChanged(ConnectivityState source, Runnable callback) {
            listeners.add(callback);
        }

        @Override
        public ManagedChannel shutdown() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ManagedChannel shutdownNow() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isShutdown() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isTerminated() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String authority() {
            throw new UnsupportedOperationException();
        }
    }
}
