package io.annealdb.points.parallel;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Makes a blocking call for each item of a list, a few at a time and begun in order. The caller's
 * thread is one of those that make them, so it never waits for a thread to become free.
 */
public final class ParallelCalls {
    /** The call for one item; in any thread. */
    public interface Call<T> {
        /**
         * @return false if no further call is to begin
         */
        boolean make(T item) throws InterruptedException;
    }

    private final Executor executor;
    private final int atOnce;

    public ParallelCalls(Executor executor, int atOnce) {
        this.executor = executor;
        this.atOnce = atOnce;
    }

    /**
     * Returns, or throws the first exception of a call, once none is under way. After an exception
     * no further call begins.
     *
     * @return false if a call has said so
     * @throws InterruptedException if this thread was interrupted; so were the other calls then
     */
    public <T> boolean forEach(List<T> items, Call<T> call) throws InterruptedException {
        Run<T> run = new Run<>(items.iterator(), call);
        try {
            for (int helpers = Math.min(atOnce, items.size()) - 1; helpers > 0; helpers--) {
                executor.execute(run::work);
            }
        } catch (RuntimeException | Error e) {
            run.fail(e);
        }
        run.work();
        return run.await();
    }

    private static final class Run<T> {
        private final Call<T> call;

        // Guarded by this.
        private final Iterator<T> items;
        private final List<Thread> calling = new ArrayList<>();
        private boolean stopped;
        private Optional<Throwable> failure = Optional.empty();

        Run(Iterator<T> items, Call<T> call) {
            this.items = items;
            this.call = call;
        }

        void work() {
            for (Optional<T> item = begin(); item.isPresent(); item = begin()) {
                boolean goOn = false;
                try {
                    goOn = call.make(item.get());
                } catch (InterruptedException | RuntimeException | Error e) {
                    fail(e);
                } finally {
                    end(goOn);
                }
            }
        }

        private synchronized Optional<T> begin() {
            if (stopped || !items.hasNext()) {
                return Optional.empty();
            }
            calling.add(Thread.currentThread());
            return Optional.of(items.next());
        }

        private synchronized void end(boolean goOn) {
            calling.remove(Thread.currentThread());
            stopped |= !goOn;
            notifyAll();
        }

        synchronized void fail(Throwable cause) {
            stopped = true;
            failure = failure.or(() -> Optional.of(cause));
            if (cause instanceof InterruptedException) {
                calling.stream()
                        .filter(thread -> thread != Thread.currentThread())
                        .forEach(Thread::interrupt);
            }
        }

        synchronized boolean await() throws InterruptedException {
            while (!calling.isEmpty()) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    fail(e);
                }
            }
            if (failure.isEmpty()) {
                return !stopped;
            } else if (failure.get() instanceof InterruptedException interrupted) {
                throw interrupted;
            } else if (failure.get() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failure.get();
        }
    }
}
