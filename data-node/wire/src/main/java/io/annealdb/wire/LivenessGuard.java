package io.annealdb.wire;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets the calls to one node take as long as the node responds. A frozen process accepts
 * connections and never answers, which neither gRPC's keepalive nor a generous deadline notices in
 * time. For calls with one request. Any thread may use it.
 *
 * <pre>
 *   IDLE ── a call ─▶ WATCHING ── after each pause a probe; two in a row unanswered ─▶ SILENT
 *                        ▲                                                              │
 *                        └──────────────────── a probe is answered ─────────────────────┘
 * </pre>
 *
 * Calls to a silent node fail as UNAVAILABLE, later ones at once. It is probed without a pause as
 * long as probes time out or calls are refused; then it is forgotten.
 */
public final class LivenessGuard implements ClientInterceptor {
    /** One may have been lost in a pause of this process. */
    private static final int PROBES = 2;

    private static final Status NO_RESPONSE =
            Status.UNAVAILABLE.withDescription("does not respond");

    private final Executor afterPause;
    private final Supplier<ListenableFuture<?>> probe;
    private final LongSupplier received;
    private final Set<GuardedCall<?, ?>> open = new HashSet<>(); // guarded by this, as all below
    private boolean watching;
    private boolean silent;
    private boolean refused;

    /**
     * @param probe a cheap call with a deadline, not through this guard; it does not block
     * @param received as {@link Channels#bytesReceived}
     */
    public LivenessGuard(
            Duration pause, Supplier<ListenableFuture<?>> probe, LongSupplier received) {
        this(
                CompletableFuture.delayedExecutor(
                        pause.toMillis(), TimeUnit.MILLISECONDS, Runnable::run),
                probe,
                received);
    }

    LivenessGuard(Executor afterPause, Supplier<ListenableFuture<?>> probe, LongSupplier received) {
        this.afterPause = afterPause;
        this.probe = probe;
        this.received = received;
    }

    /** Whether a call has failed by such a guard. */
    public static boolean hasEnded(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        return status.getCode() == NO_RESPONSE.getCode()
                && NO_RESPONSE.getDescription().equals(status.getDescription());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return refuses() ? new RefusedCall<>() : new GuardedCall<>(next.newCall(method, options));
    }

    private synchronized boolean refuses() {
        refused |= silent;
        return silent;
    }

    private synchronized void opened(GuardedCall<?, ?> call) {
        if (!call.closed && open.add(call) && !watching) {
            pause();
        }
    }

    private synchronized void closed(GuardedCall<?, ?> call) {
        call.closed = true;
        open.remove(call);
    }

    private synchronized void pause() {
        silent = false;
        watching = true;
        afterPause.execute(() -> {
            if (keepsWatching()) {
                probe(1);
            }
        });
    }

    private synchronized boolean keepsWatching() {
        watching = !open.isEmpty();
        return watching;
    }

    private void probe(int attempt) {
        long before = received.getAsLong();
        Futures.addCallback(
                probe.get(),
                new FutureCallback<Object>() {
                    @Override
                    public void onSuccess(Object reply) {
                        pause();
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        Status.Code code = Status.fromThrowable(failure).getCode();
                        boolean timedOut = code == Status.Code.DEADLINE_EXCEEDED;
                        if (received.getAsLong() != before
                                || !timedOut && code != Status.Code.UNAVAILABLE) {
                            pause();
                        } else if (attempt < PROBES || endCalls(timedOut)) {
                            probe(PROBES);
                        }
                    }
                },
                Runnable::run);
    }

    /**
     * @return whether the node stays silent, and is to be probed again
     */
    private boolean endCalls(boolean timedOut) {
        List<GuardedCall<?, ?>> calls;
        boolean stays;
        synchronized (this) {
            calls = List.copyOf(open);
            open.clear();
            stays = timedOut || refused || !calls.isEmpty();
            silent = stays;
            watching = stays;
            refused = false;
        }
        calls.forEach(GuardedCall::end);
        return stays;
    }

    private final class GuardedCall<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private volatile boolean ended;
        private boolean closed; // guarded by the guard

        GuardedCall(ClientCall<Q, R> call) {
            super(call);
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            closed(GuardedCall.this);
                            boolean byGuard = ended && status.getCode() == Status.Code.CANCELLED;
                            super.onClose(byGuard ? NO_RESPONSE : status, trailers);
                        }
                    },
                    headers);
        }

        /** From here on another thread may cancel it. */
        @Override
        public void halfClose() {
            super.halfClose();
            opened(this);
        }

        void end() {
            ended = true;
            cancel(NO_RESPONSE.getDescription(), null);
        }
    }

    /** Sends nothing: a frozen node would execute it when it goes on. */
    private static final class RefusedCall<Q, R> extends ClientCall<Q, R> {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
            listener.onClose(NO_RESPONSE, new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(String message, Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}
