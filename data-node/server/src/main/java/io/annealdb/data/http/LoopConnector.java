package io.annealdb.data.http;

import java.io.Closeable;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Has the {@link EventLoops} open and close connections while they are busy. A client that connects
 * for each write would wake two threads of the pool otherwise.
 */
final class LoopConnector extends ServerConnector {
    private final EventLoops loops;
    private final int connectionsMax;

    LoopConnector(
            Server server, EventLoops loops, int connectionsMax, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        this.loops = loops;
        this.connectionsMax = connectionsMax;
    }

    /** At the limit each connection that comes or goes has Jetty visit all others. */
    private boolean isFarFromLimit() {
        return getConnectedEndPoints().size() < connectionsMax / 2;
    }

    @Override
    protected SelectorManager newSelectorManager(
            Executor pool, Scheduler scheduler, int selectors) {
        return new ServerConnectorManager(pool, scheduler, selectors) {
            /**
             * The tasks of a connection can be closed; the selector's own, which blocks, cannot.
             */
            @Override
            protected void execute(Runnable task) {
                if (task instanceof Closeable && loops.isBusy() && isFarFromLimit()) {
                    loops.currentOrNext().execute(task);
                } else {
                    super.execute(task);
                }
            }
        };
    }
}
