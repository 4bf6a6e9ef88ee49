package io.annealdb.meta.log;

import java.io.IOException;
import java.util.function.Consumer;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one {@link RaftRun}, which cannot go on once one has died: a leader without the
 * thread that commits still sends heartbeats, so no other is elected. Ratis's own handler is one
 * for the whole JVM. It knows neither the node that is hit, nor whether that node is stopping.
 */
final class RaftThreads extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(RaftThreads.class);

    static {
        // Ratis would end the JVM, and with it the other nodes that may live there. This call also
        // installs its handler, which is not for threads of others.
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }

    private final Consumer<Throwable> failed;
    private volatile boolean closing;

    /**
     * @param failed notified when a thread of Ratis has died, on that thread
     */
    RaftThreads(String name, Consumer<Throwable> failed) {
        super(name + "-raft");
        this.failed = failed;
    }

    /** Ratis closes its log without waiting for all of its threads: those may then fail on it. */
    void closing() {
        closing = true;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable cause) {
        if (!(thread instanceof Daemon)) {
            super.uncaughtException(thread, cause); // only started by a thread of Ratis
        } else if (closing) {
            LOG.debug("The thread {} failed while the log was closed.", thread.getName(), cause);
        } else {
            failed.accept(new IOException("a thread of Raft has died of " + cause));
            LOG.error("The thread {} has died.", thread.getName(), cause);
        }
    }
}
