package io.annealdb.meta.log;

import com.codahale.metrics.Gauge;
import io.annealdb.image.ClusterImage;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link RaftRun} going. When the disk has refused an entry (full, or out of descriptors,
 * for a moment), Ratis takes no more entries until it is opened anew:
 *
 * <pre>
 *   runs ── an entry cannot be written, or Ratis or a thread of it has ended ──▶ closed ── begun anew ──▶ runs
 *                                                                                 ▲   │
 *                                                                                 └───┘ still no room: again, a little later
 * </pre>
 *
 * Its thread is there from the start: a machine that has no room for a file may have none for a
 * thread either.
 */
final class LogKeeper implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LogKeeper.class);
    private static final long LOOK_MILLIS = 1_000;
    private static final long RETRY_MILLIS_MAX = 10_000;

    private final RaftRun.Setup setup;
    private final LogStall stall;
    private final Thread thread;
    private final Closeable movedMembers;
    private volatile RaftRun run;
    private volatile ClusterImage newest = ClusterImage.EMPTY; // of earlier runs
    private volatile String trouble = ""; // "" while the log takes entries
    private boolean failed; // guarded by this
    private boolean closed; // guarded by this

    /**
     * @throws IOException with a line for the operator, if the first run cannot begin
     */
    LogKeeper(RaftRun.Setup setup) throws IOException {
        this.setup = setup;
        this.stall = new LogStall(setup.name());
        this.run = RaftRun.begin(setup, 0, this::failed);
        setup.metrics().register("disk.stalled.seconds", (Gauge<Integer>) stall::seconds);
        this.thread = new Thread(this::keep, setup.name() + "-log-keeper");
        thread.setDaemon(true);
        thread.start();
        this.movedMembers = MovedMembers.watch(setup.name(), this::run);
    }

    RaftRun run() {
        return run;
    }

    /** Never an older one than before, also while a new run reads the log again. */
    ClusterImage image() {
        ClusterImage known = newest;
        ClusterImage applied = run.image();
        return applied.version() >= known.version() ? applied : known;
    }

    /** Why the log takes no entries; empty if it does. */
    Optional<String> trouble() {
        return trouble.isEmpty() ? stall.trouble() : Optional.of(trouble);
    }

    /** Whether entries wait for a disk that does not answer. */
    boolean isStalled() {
        return stall.isStalled();
    }

    /** An entry could not be written. */
    synchronized void failed(Throwable cause) {
        if (!failed) {
            trouble = "its log cannot be written: " + RaftRun.rootOf(cause);
            failed = true;
            notifyAll();
        }
    }

    private void keep() {
        try {
            while (awaitTrouble() && !isRemoved()) {
                LOG.error(
                        "{}: {}. It takes no part in the cluster until the log is open again.",
                        setup.name(),
                        trouble);
                if (!beginAnew()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** False once the log is closed. */
    private boolean awaitTrouble() throws InterruptedException {
        while (runsAfterPause()) {
            stall.check(run); // without the lock, for which threads of Ratis may wait
        }
        synchronized (this) {
            return !closed;
        }
    }

    private synchronized boolean runsAfterPause() throws InterruptedException {
        if (!closed && !failed) {
            wait(LOOK_MILLIS);
            if (!closed && !failed && run.info().isEmpty()) {
                failed(new IOException("Raft has ended; the node's log says why"));
            }
        }
        return !closed && !failed;
    }

    private boolean isRemoved() {
        Optional<String> why = setup.removed().get();
        if (why.isPresent()) {
            trouble = why.get();
            LOG.error(trouble);
        }
        return why.isPresent();
    }

    /** False if there is no log to open any more. */
    private boolean beginAnew() throws InterruptedException {
        newest = image();
        setup.leadership().changed(false);
        endRun();
        long pause = LOOK_MILLIS;
        while (true) {
            synchronized (this) {
                if (!closed) {
                    wait(pause);
                }
                if (closed) {
                    return false;
                }
                failed = false;
            }
            if (isRemoved()) {
                return false;
            }
            try {
                run = RaftRun.begin(setup, newest.version(), this::failed);
                trouble = "";
                LOG.info("{}: the log is open again.", setup.name());
                return true;
            } catch (IOException | RuntimeException | Error e) { // no thread is an Error
                trouble = RaftRun.rootOf(e);
                LOG.warn("{}: the log cannot be opened yet: {}", setup.name(), trouble);
                pause = Math.min(2 * pause, RETRY_MILLIS_MAX);
            }
        }
    }

    private void endRun() {
        try {
            run.close();
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("{}: the log did not close in order: {}", setup.name(), e.toString());
        }
    }

    @Override
    public void close() throws IOException {
        movedMembers.close();
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        run.close();
    }
}
