package io.annealdb.points.parallel;

import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;

/**
 * The results of many pieces of work in their order. While one is wanted, helpers do those behind
 * it, a few at a time. For one thread.
 */
public final class WorkAhead<T> implements Iterator<T>, AutoCloseable {
    private final Iterator<? extends Callable<T>> work;
    private final int aheadMax;
    private final Executor helpers;
    private final Deque<Part<T>> ahead = new ConcurrentLinkedDeque<>(); // helpers look into it
    private volatile boolean closed;

    /**
     * @param work asked for its next piece by the thread that wants results
     * @param aheadMax how many pieces are begun and not taken, at most: they take memory
     */
    public WorkAhead(Iterator<? extends Callable<T>> work, int aheadMax, Executor helpers) {
        this.work = work;
        this.aheadMax = aheadMax;
        this.helpers = helpers;
    }

    @Override
    public boolean hasNext() {
        return !ahead.isEmpty() || work.hasNext();
    }

    /**
     * @throws RuntimeException that with which the piece has failed
     */
    @Override
    public T next() {
        if (!hasNext()) {
            throw new NoSuchElementException("all work is done");
        }
        while (ahead.size() < aheadMax && work.hasNext()) {
            Callable<T> piece = work.next();
            boolean wantedNow = ahead.isEmpty();
            ahead.add(new Part<>(() -> closed ? null : piece.call()));
            if (!wantedNow) {
                helpers.execute(this::help);
            }
        }
        Part<T> wanted = ahead.remove();
        wanted.run();
        Iterator<Part<T>> others = ahead.descendingIterator();
        while (!wanted.isDone() && others.hasNext()) {
            others.next().run();
        }
        return wanted.result();
    }

    /**
     * A helper that comes late finds nothing to do. He knows no piece by name: one that waits in a
     * long queue would keep its result in memory.
     */
    private void help() {
        ahead.forEach(Part::run);
    }

    /** Begins nothing more, and waits for what others are doing. */
    @Override
    public void close() {
        closed = true;
        ahead.forEach(Part::end);
        ahead.clear();
    }
}
