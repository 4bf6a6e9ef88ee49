package io.annealdb.points.parallel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Work in parts, done by the thread that wants it and by those that come to help in time. It never
 * waits for a thread to become free: what nobody has begun, it does itself.
 */
public final class SharedWork<T> {
    private final List<Part<T>> parts = new ArrayList<>();
    private volatile boolean abandoned;

    public SharedWork(List<? extends Callable<T>> work) {
        work.forEach(part -> parts.add(new Part<>(() -> abandoned ? null : part.call())));
    }

    /** Does all parts with so many threads at most, this one among them; as {@link #finish}. */
    public List<T> finish(Executor helpers, int threads) {
        for (int helper = 1; helper < Math.min(threads, parts.size()); helper++) {
            helpers.execute(this::help);
        }
        return finish();
    }

    /**
     * The same for results that should not all be held: this thread hands each on once those before
     * it are, and helpers begin with the first parts too. After a failure no further part is begun.
     */
    public void finishInOrder(Executor helpers, int threads, Consumer<T> results) {
        for (int helper = 1; helper < Math.min(threads, parts.size()); helper++) {
            helpers.execute(() -> parts.forEach(Part::run));
        }
        int next = 0;
        try {
            for (Part<T> part : parts) {
                part.run();
                while (next < parts.size() && parts.get(next).isDone()) {
                    results.accept(parts.get(next++).result());
                }
            }
            while (next < parts.size()) {
                results.accept(parts.get(next++).result());
            }
        } catch (RuntimeException | Error e) {
            abandoned = true;
            parts.forEach(Part::end);
            throw e;
        }
    }

    /** Does parts that nobody has begun, from the last on, until there are none. */
    public void help() {
        for (int part = parts.size() - 1; part >= 0; part--) {
            parts.get(part).run();
        }
    }

    /**
     * Does what is left, and waits for the parts that others are doing.
     *
     * @return the results in the order of the parts; if one fails, its exception is thrown, after
     *     all have ended
     */
    public List<T> finish() {
        parts.forEach(Part::run);
        List<T> results = new ArrayList<>();
        Optional<Throwable> failure = Optional.empty();
        for (Part<T> part : parts) {
            try {
                results.add(part.result());
            } catch (RuntimeException | Error e) {
                failure = failure.or(() -> Optional.of(e));
            }
        }
        if (failure.isEmpty()) {
            return results;
        }
        if (failure.get() instanceof Error fault) {
            throw fault;
        }
        throw (RuntimeException) failure.get();
    }
}
