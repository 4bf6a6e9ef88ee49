package io.annealdb.cli.connect;

import io.annealdb.cli.context.HeapAdvice;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Waits for one server as long as it shows signs of life. A query may rightly take hours, so no
 * deadline fits; but a server that is frozen, or has lost power, closes no connection.
 */
final class ReplyWatch {
    private static final int SILENT_PINGS_MAX = 3;

    private static final ExecutorService READERS =
            Executors.newCachedThreadPool(task -> {
                Thread thread = new Thread(task, "reply-reader");
                thread.setDaemon(true);
                return thread;
            });

    private final String address;
    private final Duration pingEvery;
    private final BooleanSupplier answersPing;

    ReplyWatch(String address, Duration pingEvery, BooleanSupplier answersPing) {
        this.address = address;
        this.pingEvery = pingEvery;
        this.answersPing = answersPing;
    }

    /**
     * @throws HttpTimeoutException if the server is silent; the call is cancelled
     */
    <T> T await(Future<T> reply) throws IOException {
        try {
            for (int silent = 0; silent < SILENT_PINGS_MAX; ) {
                try {
                    return reply.get(pingEvery.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    silent = answersPing.getAsBoolean() ? 0 : silent + 1;
                }
            }
            throw new HttpTimeoutException(address + " has stopped answering");
        } catch (ExecutionException e) {
            HeapAdvice.throwIfCause(e); // or the server would be blamed
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + address + " was asked");
        } finally {
            reply.cancel(true);
        }
    }

    /** A body whose reads are awaited so. After a failure it is only to be closed. */
    InputStream watched(InputStream body) {
        return new FilterInputStream(body) {
            @Override
            public int read() throws IOException {
                return body.available() > 0
                        ? body.read()
                        : await(READERS.submit(() -> body.read()));
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return body.available() > 0
                        ? body.read(into, offset, length)
                        : await(READERS.submit(() -> body.read(into, offset, length)));
            }
        };
    }
}
