package io.annealdb.data.http;

import io.annealdb.wire.newcomers.Newcomers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections over which no whole header has come yet. Nobody knows who they are, so they are held
 * for a while only, take a part of all connections, and together little heap. A client that sends
 * its header at once is never in here for longer than that takes.
 */
final class HeaderGuard extends HttpConnectionFactory {
    private static final Logger LOG = LoggerFactory.getLogger(HeaderGuard.class);

    private final Duration patience;
    private final long bytesMax;
    private final EventLoops loops;
    private final Newcomers<Guarded> newcomers;
    private final HandshakeQueue handshakes =
            new HandshakeQueue(Runtime.getRuntime().availableProcessors());
    private final AtomicLong bytes = new AtomicLong();

    /**
     * @param patience with one header, from its first byte or the connection's begin
     * @param connectionsMax that wait for one; beyond it the oldest is closed
     * @param bytesMax of all headers that have begun; beyond it whoever sends more is closed
     */
    HeaderGuard(
            HttpConfiguration protocol,
            Duration patience,
            int connectionsMax,
            long bytesMax,
            EventLoops loops) {
        super(protocol);
        this.patience = patience;
        this.loops = loops;
        this.bytesMax = bytesMax;
        this.newcomers =
                new Newcomers<>(connectionsMax, one -> one.refuse("too many wait to send one"));
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        Guarded connection = new Guarded(connector, endPoint);
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, endPoint);
    }

    private final class Guarded extends LoopConnection {
        private final Runnable handshake = this::answerHello;
        private long requests; // all guarded by this
        private long bytesBefore;
        private long headerBytes;
        private Optional<Scheduler.Task> deadline = Optional.empty();
        private boolean closed;

        Guarded(Connector connector, EndPoint endPoint) {
            super(HeaderGuard.this.getHttpConfiguration(), connector, endPoint, loops);
        }

        @Override
        public void onOpen() {
            look();
            super.onOpen();
        }

        @Override
        public void onFillable() {
            if (awaitsHello()) {
                handshakes.submit(handshake);
            } else {
                read();
            }
        }

        private boolean awaitsHello() {
            return getEndPoint() instanceof SslConnection.SslEndPoint tls
                    && tls.getSslConnection().getBytesOut() == 0;
        }

        /** Takes no byte of a request: that is served by another thread. */
        private void answerHello() {
            try {
                getEndPoint().fill(BufferUtil.EMPTY_BUFFER);
                getExecutor().execute(this::read);
            } catch (IOException | RuntimeException e) {
                refuse("the TLS handshake has failed: " + e);
            }
        }

        private void read() {
            synchronized (this) {
                if (getParser().isStart() && deadline.isEmpty()) {
                    bytesBefore =
                            getBytesIn(); // the last body may have been read after the last look
                }
            }
            super.onFillable();
            look();
        }

        @Override
        public void onClose(Throwable cause) {
            synchronized (this) {
                closed = true;
            }
            if (getMessagesIn() == 0) {
                handshakes.cancel(handshake);
            }
            look();
            super.onClose(cause);
        }

        private boolean isAwaited() {
            return getParser().inHeaderState() && (getMessagesIn() == 0 || !getParser().isStart());
        }

        /** Another thread may read the next request already: {@link #end} looks again. */
        private void look() {
            boolean before;
            boolean after;
            synchronized (this) {
                before = deadline.isPresent();
                if (requests != getMessagesIn()) {
                    requests = getMessagesIn();
                    bytesBefore = getBytesIn();
                    stopWaiting();
                }
                after = !closed && isAwaited();
                if (!after) {
                    stopWaiting();
                } else {
                    count(getBytesIn() - bytesBefore);
                    if (deadline.isEmpty()) {
                        deadline = Optional.of(inTime(requests));
                    }
                }
            }
            if (after && !before) {
                newcomers.came(this);
                if (!hasDeadline()) { // another thread has read the rest meanwhile
                    newcomers.left(this);
                }
            } else if (before && !after) {
                newcomers.left(this);
            }
            if (after && bytes.get() > bytesMax) {
                refuse("headers that have begun take too much memory");
            }
        }

        private synchronized boolean hasDeadline() {
            return deadline.isPresent();
        }

        private Scheduler.Task inTime(long awaited) {
            return getConnector()
                    .getScheduler()
                    .schedule(() -> end(awaited), patience.toMillis(), TimeUnit.MILLISECONDS);
        }

        private void stopWaiting() {
            deadline.ifPresent(Scheduler.Task::cancel);
            deadline = Optional.empty();
            count(0);
        }

        private void count(long now) {
            bytes.addAndGet(now - headerBytes);
            headerBytes = now;
        }

        private void end(long awaited) {
            if (getMessagesIn() == awaited && isAwaited()) {
                refuse("it took longer than " + patience);
            }
        }

        private void refuse(String why) {
            LOG.debug(
                    "{} is closed before the header of a request was there: {}",
                    getEndPoint().getRemoteSocketAddress(),
                    why);
            getEndPoint().close();
        }
    }
}
