package io.annealdb.data.peer;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/**
 * Whether the work on an answer gets on, so that its caller is sent a sign of life. Work that
 * passes no checkpoint, as a long listing of names or the loading of an index, gets on while its
 * thread computes, or the thread whose lock it waits for. One that hangs in a read of the disk
 * takes no CPU.
 */
public final class WorkProgress {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** So many owners of locks are followed: those of a deadlock have no last one. */
    private static final int OWNERS_MAX = 4;

    private static final long NONE = -1;

    private volatile long worker = NONE;
    private volatile boolean passedCheckpoint;

    /** The thread that was running at the last poll, and its CPU time then. */
    private long running = NONE;

    private long runningNanos;

    /** The current thread begins the work. */
    public void begin() {
        worker = Thread.currentThread().threadId();
        checkpoint();
    }

    /** For any thread that takes part in the work. */
    public void checkpoint() {
        passedCheckpoint = true;
    }

    /** Whether it has got on since the last call; for one thread at a time. */
    public boolean poll() {
        if (passedCheckpoint) {
            passedCheckpoint = false;
            return true;
        }
        long before = running;
        long nanosBefore = runningNanos;
        running = runningThread();
        if (running == NONE) {
            return false;
        }
        runningNanos = THREADS.getThreadCpuTime(running);
        return running == before && runningNanos > nanosBefore;
    }

    private long runningThread() {
        long thread = worker;
        for (int owners = 0; thread != NONE && owners <= OWNERS_MAX; owners++) {
            ThreadInfo info = THREADS.getThreadInfo(thread);
            if (info != null && info.getThreadState() == Thread.State.RUNNABLE) {
                return thread;
            }
            thread = info == null ? NONE : info.getLockOwnerId();
        }
        return NONE;
    }
}
