package io.annealdb.wire;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes of replies as they arrive: on a slow link a whole message takes seconds. */
public final class ReceivedBytes extends ClientStreamTracer.Factory implements ClientInterceptor {
    /** Before each message, also an empty one such as a sign of life. */
    private static final int FRAME_BYTES = 5;

    private final AtomicLong count = new AtomicLong();

    public long count() {
        return count.get();
    }

    /** A frame that has come another way than gRPC. */
    public void addFrame() {
        count.addAndGet(FRAME_BYTES);
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo stream, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundMessage(int number) {
                addFrame();
            }

            @Override
            public void inboundWireSize(long bytes) {
                count.addAndGet(bytes);
            }
        };
    }
}
