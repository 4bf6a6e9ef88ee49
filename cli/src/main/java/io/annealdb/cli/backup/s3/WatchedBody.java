package io.annealdb.cli.backup.s3;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * The body of a request, which is given up when the store takes no more of it. A write to a socket
 * has no timeout, and over TLS no other thread can end it; so it is made on a thread of its own.
 */
final class WatchedBody {
    /** Longer than the client waits for a reply and pauses before its next attempt. */
    static final Duration STALL_MAX = Duration.ofMinutes(2);

    private final byte[] bytes;
    private final int length;
    private final Duration stallMax;
    private final AtomicLong reads = new AtomicLong();

    WatchedBody(byte[] bytes, int length, Duration stallMax) {
        this.bytes = bytes;
        this.length = length;
        this.stallMax = stallMax;
    }

    /**
     * @throws SdkClientException also if the request has stalled
     */
    <T> T sendBy(Function<RequestBody, T> request) {
        RequestBody body =
                RequestBody.fromContentProvider(Counted::new, length, "application/octet-stream");
        FutureTask<T> reply = new FutureTask<>(() -> request.apply(body));
        Thread sender = new Thread(reply, "upload");
        sender.setDaemon(true);
        sender.start();
        long before;
        do {
            before = reads.get();
            try {
                return Uninterruptibles.getUninterruptibly(reply, stallMax);
            } catch (ExecutionException e) {
                Throwables.throwIfUnchecked(e.getCause());
                throw new IllegalStateException(e); // a function throws nothing else
            } catch (TimeoutException e) {
                continue;
            }
        } while (reads.get() != before);
        reply.cancel(true);
        IOException why = new SocketTimeoutException("it takes no more of an upload");
        throw SdkClientException.create(why.getMessage(), why);
    }

    private final class Counted extends ByteArrayInputStream {
        Counted() {
            super(bytes, 0, length);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int max) {
            reads.incrementAndGet();
            return super.read(into, offset, max);
        }
    }
}
