package io.annealdb.points.parallel;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A piece of work that runs once, in whatever thread comes first. */
final class Part<T> extends FutureTask<T> {
    Part(Callable<T> work) {
        super(work);
    }

    /**
     * Waits for the end, since the data that a part reads may go afterwards.
     *
     * @return its result; if it has failed, its exception is thrown
     */
    T result() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException fault) {
                throw fault;
            }
            if (e.getCause() instanceof Error fault) {
                throw fault;
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Runs it or waits for it, where nobody wants its result or its failure. */
    void end() {
        run();
        try {
            result();
        } catch (RuntimeException
                | Error _) { // The failure that has ended the work is the one to report.
        }
    }
}
