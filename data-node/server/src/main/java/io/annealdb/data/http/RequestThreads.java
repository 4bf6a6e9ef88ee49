package io.annealdb.data.http;

import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that serve requests. They have room for subqueries and brackets within each other:
 * what works on a statement calls itself as deeply as that nests.
 */
final class RequestThreads extends QueuedThreadPool {
    private static final Logger LOG = LoggerFactory.getLogger(RequestThreads.class);

    private static final int THREADS_MIN = 8;

    /** Eight times what is usual; the system gives a thread what it uses of it. */
    private static final long STACK_BYTES = 8 << 20;

    RequestThreads(int threadsMax) {
        super(threadsMax, THREADS_MIN);
        setName("http");
    }

    /** Where the system gives no more threads, the request waits for one that is there. */
    @Override
    public void execute(Runnable request) {
        try {
            super.execute(request);
        } catch (OutOfMemoryError e) { // "unable to create native thread"; it is in the queue
            LOG.warn("No thread can be made for a request; it waits for one.");
        }
    }

    @Override
    public Thread newThread(Runnable work) {
        Thread thread = new Thread(null, work, getName(), STACK_BYTES);
        thread.setName(getName() + "-" + thread.threadId());
        thread.setDaemon(isDaemon());
        return thread;
    }
}
