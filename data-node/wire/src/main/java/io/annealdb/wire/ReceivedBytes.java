package io.annealdb.wire;

import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.RecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.util.UncheckedBooleanSupplier;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what is read from a socket. gRPC itself shows only what a call has asked for; on a slow
 * link a stream that nobody reads yet may be all that arrives for many seconds.
 */
final class ReceivedBytes extends AdaptiveRecvByteBufAllocator {
    /** Netty's own for sockets. */
    private static final int READS_IN_A_ROW = 16;

    private final AtomicLong count;

    /** Typed so that no caller loads Netty's classes before it makes a channel. */
    static RecvByteBufAllocator into(AtomicLong count) {
        return new ReceivedBytes(count);
    }

    private ReceivedBytes(AtomicLong count) {
        this.count = count;
        maxMessagesPerRead(READS_IN_A_ROW);
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's signature
    public Handle newHandle() {
        return new Counting((ExtendedHandle) super.newHandle());
    }

    private final class Counting extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle reads;

        Counting(ExtendedHandle reads) {
            super(reads);
            this.reads = reads;
        }

        @Override
        public void lastBytesRead(int bytes) {
            count.addAndGet(Math.max(0, bytes));
            super.lastBytesRead(bytes);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return reads.continueReading(maybeMore);
        }
    }
}
