package io.annealdb.data.local;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Starts helpers for an answer unless more answers are being computed than there are cores: a
 * helper would then gain no time, and hold one more part in memory. Any thread may call.
 */
final class SpareCores implements Executor {
    private final Executor helpers;
    private final int cores;
    private final AtomicInteger answering = new AtomicInteger();

    SpareCores(Executor helpers, int cores) {
        this.helpers = helpers;
        this.cores = cores;
    }

    void answerBegins() {
        answering.incrementAndGet();
    }

    void answerEnds() {
        answering.decrementAndGet();
    }

    /** May drop the task: the thread that answers does all parts that nobody has begun. */
    @Override
    public void execute(Runnable help) {
        if (answering.get() <= cores) {
            helpers.execute(help);
        }
    }
}
