package io.annealdb.data.http;

import java.util.concurrent.Executor;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.eclipse.jetty.util.thread.TryExecutor;

/**
 * A connection whose next request is read by one of the {@link EventLoops} if these are busy, and
 * it is likely to be a small write: as its last one was, or as those of other connections are.
 */
class LoopConnection extends HttpConnection {
    private final EventLoops loops;
    private final EventLoop loop;
    private final Callback readable =
            Callback.from(
                    InvocationType.NON_BLOCKING, this::queueRead, this::onFillInterestedFailed);
    private volatile boolean expectsSmallWrite;
    private volatile boolean isNew = true;

    LoopConnection(
            HttpConfiguration protocol, Connector connector, EndPoint endPoint, EventLoops loops) {
        super(protocol, connector, endPoint);
        this.loops = loops;
        this.loop = loops.currentOrNext();
        // A handshake would hold up the loop.
        this.expectsSmallWrite = !(endPoint instanceof SslConnection.SslEndPoint);
    }

    static LoopConnection of(Request request) {
        return (LoopConnection) request.getConnectionMetaData().getConnection();
    }

    /**
     * Counts a request that the calling thread has read. A loop has to go on with it by {@link
     * #continueInLoop} or {@link #continueInPool}.
     *
     * @return to be run when it is answered
     */
    Runnable begin(boolean smallWrite) {
        expectsSmallWrite = smallWrite;
        if (EventLoop.isCurrent()) {
            loops.beginRequest();
        }
        if (!smallWrite) {
            return () -> {};
        }
        loops.beginSmallWrite();
        return loops::endSmallWrite;
    }

    void continueInLoop(Runnable rest) {
        continueIn(loop, rest);
    }

    void continueInPool(Runnable rest) {
        continueIn(pool(), rest);
    }

    private void continueIn(Executor executor, Runnable rest) {
        executor.execute(() -> {
            loops.endRequest();
            rest.run();
        });
    }

    private Executor pool() {
        return super.getExecutor();
    }

    /** Jetty waits here for the header of a request, not for its body. */
    @Override
    public void fillInterested(Callback inPool) {
        boolean first = isNew;
        isNew = false;
        if (!usesLoop()) {
            super.fillInterested(inPool);
        } else if (first) {
            queueRead(); // the request has mostly arrived, and the selector need not be asked
        } else {
            super.fillInterested(readable);
        }
    }

    /** After a reply from another task, Jetty resumes a connection by executing it. */
    @Override
    protected Executor getExecutor() {
        return new TryExecutor() {
            @Override
            public void execute(Runnable task) {
                if (task == LoopConnection.this) {
                    resume();
                } else {
                    pool().execute(task);
                }
            }

            @Override
            public boolean tryExecute(Runnable task) {
                return TryExecutor.asTryExecutor(pool()).tryExecute(task);
            }
        };
    }

    private boolean usesLoop() {
        return expectsSmallWrite && loops.isBusy();
    }

    private void queueRead() {
        loop.executeRead(() -> {
            if (loops.hasRoom()) {
                onFillable();
            } else {
                pool().execute(this);
            }
        });
    }

    /** Jetty keeps the buffer of the last request until it has read again. */
    private void resume() {
        boolean inLoop = usesLoop() && loops.hasRoom();
        loops.beginRequest();
        continueIn(inLoop ? loop : pool(), this);
    }
}
