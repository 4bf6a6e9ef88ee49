package io.annealdb.data.http;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import io.annealdb.query.ast.ServerStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Statement;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Where queries wait for their turn when very many come at once. They have half of the threads, to
 * run in or to wait in: the others are for writes, and for whoever looks at what runs and ends it.
 *
 * <p>A query that is blocked on its client is suspended, and another one gets its turn: a few
 * clients that read slowly, or not at all, would block all others.
 */
final class QueryLine {
    /** Of long texts together. A request holds its text some six times. */
    static final long CHARACTERS_MAX = Runtime.getRuntime().maxMemory() / 64;

    private final Semaphore turns;

    /** Held from a query's first turn to its end: one that is suspended keeps its memory. */
    private final Semaphore places;

    private final Set<Running> running = ConcurrentHashMap.newKeySet();
    private final Pauses pauses = new Pauses(Ticker.systemTicker());
    private final int most;
    private final AtomicInteger come = new AtomicInteger();
    private final AtomicLong characters = new AtomicLong();

    /**
     * @param atOnceMax queries that run
     * @param suspendedMax how many more may have begun, since some are suspended
     * @param threads of all requests
     */
    QueryLine(int atOnceMax, int suspendedMax, int threads) {
        this.turns = new Semaphore(atOnceMax, true);
        this.places = new Semaphore(atOnceMax + suspendedMax, true);
        this.most = threads / 2;
    }

    /** Of one query; it may be closed more than once. */
    interface Turn extends AutoCloseable {
        /**
         * The stream to the client; while it is blocked for long, other queries run.
         *
         * @param whileBlocked run now and then for that long, by another thread
         */
        default OutputStream to(OutputStream client, Runnable whileBlocked) {
            return client;
        }

        /**
         * Has a query cancelled once its client has gone: that is asked at once if it had to wait
         * for its turn, and then with each {@link QueryLine#checkClients} but the first.
         */
        default void cancelWhen(BooleanSupplier clientGone, Runnable cancel) {}

        @Override
        void close();
    }

    private final class Running implements Turn {
        private final boolean waited;
        private final int length;
        private volatile Runnable whileBlocked; // null until it sends
        private boolean sending; // guarded by this, as all below
        private boolean blocked; // on the same bytes since the last check
        private boolean suspended;
        private boolean checkedBefore;
        private BooleanSupplier clientGone = () -> false;
        private Runnable cancel;

        Running(boolean waited, int length) {
            this.length = length;
            this.waited = waited;
        }

        @Override
        public synchronized void cancelWhen(BooleanSupplier clientGone, Runnable cancel) {
            this.clientGone = clientGone;
            this.cancel = cancel;
            if (waited && clientGone.getAsBoolean()) {
                cancel.run();
            }
        }

        private synchronized void cancelIfAbandoned() {
            if (checkedBefore && clientGone.getAsBoolean()) {
                cancel.run();
            }
            checkedBefore = true;
        }

        @Override
        public OutputStream to(OutputStream client, Runnable whileBlocked) {
            this.whileBlocked = whileBlocked;
            return new FilterOutputStream(client) {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int count) throws IOException {
                    begin();
                    out.write(bytes, from, count);
                    resume();
                }

                @Override
                public void flush() throws IOException {
                    begin();
                    out.flush();
                    resume();
                }

                @Override
                public void close() throws IOException {
                    begin();
                    out.close();
                }
            };
        }

        private synchronized void begin() {
            sending = true;
            blocked = false;
        }

        private void resume() {
            synchronized (this) {
                sending = false;
                if (!suspended) {
                    return;
                }
            }
            turns.acquireUninterruptibly();
            synchronized (this) {
                suspended = false;
            }
        }

        /** Returns whether it is blocked since the last call. */
        private synchronized boolean suspendBlocked() {
            boolean stuck = sending && blocked;
            if (stuck && !suspended) {
                suspended = true;
                turns.release();
            }
            blocked = sending;
            return stuck;
        }

        @Override
        public void close() {
            if (!running.remove(this)) {
                return;
            }
            characters.addAndGet(-length);
            synchronized (this) {
                sending = false;
                clientGone = () -> false; // the connection is that of the next request
                if (!suspended) {
                    turns.release();
                }
            }
            places.release();
            come.decrementAndGet();
        }
    }

    /**
     * Suspends queries that are blocked on their clients since the last call, and cancels those
     * whose clients have gone.
     */
    void checkClients() {
        pauses.tick();
        for (Running query : running) {
            query.cancelIfAbandoned();
            if (query.suspendBlocked()) {
                query.whileBlocked.run();
            }
        }
    }

    /**
     * Waits until the query may run; it does until the turn is closed.
     *
     * @throws Refusal if too many wait already
     */
    Turn await(List<? extends Statement> statements) {
        return areAboutQueries(statements) ? () -> {} : awaitUnparsed(0);
    }

    /**
     * The same before a long text is parsed: its statements would take many times its memory while
     * they wait.
     *
     * @param length of the text; one alone may have any
     */
    Turn awaitUnparsed(int length) {
        long others = characters.getAndAdd(length);
        if (length > 0 && others > 0 && others + length > CHARACTERS_MAX) {
            characters.addAndGet(-length);
            throw new Refusal(
                    503,
                    "too many long queries: texts of "
                            + others
                            + " characters run or wait on this node; ask again later, or another node");
        }
        if (come.incrementAndGet() > most) {
            characters.addAndGet(-length);
            come.decrementAndGet();
            throw new Refusal(
                    503,
                    "too many queries: "
                            + most
                            + " run or wait on this node; ask again later, or another node (SHOW"
                            + " QUERIES and KILL QUERY are served)");
        }
        boolean waits = places.availablePermits() == 0 || turns.availablePermits() == 0;
        places.acquireUninterruptibly();
        turns.acquireUninterruptibly();
        Running query = new Running(waits, length);
        running.add(query);
        return query;
    }

    /** Whether requests may have waited for long before this process could read them. */
    boolean followsPause() {
        return pauses.wasRecent();
    }

    /** Whether they only show queries or end them, and so must not wait for these. */
    static boolean areAboutQueries(List<? extends Statement> statements) {
        return Iterables.all(statements, QueryLine::isAboutQueries);
    }

    private static boolean isAboutQueries(Statement statement) {
        return statement instanceof ShowStatement.Queries
                || statement instanceof ServerStatement.KillQuery;
    }
}
