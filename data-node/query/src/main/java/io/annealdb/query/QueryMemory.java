package io.annealdb.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the queries of a node share, for what each must hold before it can answer: the
 * results of all groups, rows of one time, names. Who asks for more than there is fails, and the
 * others go on. Any thread may use it.
 */
public final class QueryMemory {
    /**
     * Part of the heap for all queries together: series, rows that wait for a flush and requests
     * may take two thirds of it, and the collector needs some to be quick.
     */
    private static final int HEAP_SHARE = 8;

    /**
     * Part of its share from which on a query writes down what can be written down: the rest is for
     * a result that is selected from a copy, and for what comes in meanwhile.
     */
    private static final int SPILLED_FROM = 4;

    private final long bytesMax;
    private final long shareMax;
    private final SpillFolder folder;
    private final AtomicLong held = new AtomicLong();
    private final AtomicInteger queries = new AtomicInteger();

    /** Its queries write nothing down. */
    public QueryMemory(long bytesMax, long shareMax) {
        this(bytesMax, shareMax, SpillFolder.NONE);
    }

    /**
     * @param bytesMax for all queries together
     * @param shareMax what one may hold of rows and names that it can read piece by piece
     * @param folder where a query writes down what it has no room for
     */
    public QueryMemory(long bytesMax, long shareMax, SpillFolder folder) {
        this.folder = folder;
        this.bytesMax = bytesMax;
        this.shareMax = shareMax;
    }

    /** The same, with its part of this process's heap. */
    public static QueryMemory ofHeap() {
        return ofHeap(SpillFolder.NONE, 0);
    }

    /**
     * Its part of this process's heap.
     *
     * @param shareMax lowers what one query may hold of what it can read piece by piece; 0 does not
     */
    public static QueryMemory ofHeap(SpillFolder folder, long shareMax) {
        long bytesMax = Runtime.getRuntime().maxMemory() / HEAP_SHARE;
        long share = shareMax > 0 ? Math.min(shareMax, bytesMax / 2) : bytesMax / 2;
        return new QueryMemory(bytesMax, share, folder);
    }

    /** For one more query. */
    public Room enter() {
        queries.incrementAndGet();
        return new Room(null, Optional.of(() -> {}), Long.MAX_VALUE);
    }

    /** What a query holds, or a part of one; closed, it gives all of that back. */
    public final class Room implements AutoCloseable {
        private final Room whole;

        /** For its own spill; empty if it uses that of the whole. */
        private final Optional<Runnable> checkpoint;

        private final long ownMax;
        private int shareDivisor;
        private long own;
        private final List<Runnable> releases = new ArrayList<>();
        private Spill spill;
        private boolean closed;

        private Room(Room whole, Optional<Runnable> checkpoint, long ownMax) {
            this.ownMax = ownMax;
            this.whole = whole;
            this.checkpoint = checkpoint;
            this.shareDivisor = whole == null ? 1 : whole.shareDivisor;
        }

        /**
         * A part whose {@link #share} is so many times smaller, as are those of its parts. It
         * closes with this.
         */
        Room dividedBy(int parts) {
            Room part = part();
            part.shareDivisor *= parts;
            onClose(part::close);
            return part;
        }

        /** For a part of what is done here, which ends before the rest. */
        public Room part() {
            return part(Long.MAX_VALUE);
        }

        /** The same with a bound of its own, so that it leaves room for what follows. */
        public Room part(long ownMax) {
            return new Room(this, Optional.empty(), ownMax);
        }

        /**
         * For one of several statements: what it has written down goes with it.
         *
         * @param checkpoint throws if the statement is to end
         */
        public Room statement(Runnable checkpoint) {
            return new Room(this, Optional.of(checkpoint), Long.MAX_VALUE);
        }

        /**
         * Bytes that the query may hold at once of what it can read piece by piece: the more
         * queries there are, the fewer.
         */
        public long share() {
            return Math.min(shareMax, bytesMax / Math.max(1, queries.get())) / shareDivisor;
        }

        /** Bytes that all queries of the node may hold together. */
        public long ofAllQueries() {
            return bytesMax;
        }

        /** Takes what the statement has no room for; the same one in all its parts. */
        public synchronized Spill spill() {
            if (checkpoint.isEmpty()) {
                return whole.spill();
            }
            if (spill == null) {
                spill =
                        new Spill(
                                folder,
                                Math.max(1, share() / SPILLED_FROM),
                                this::own,
                                checkpoint.get());
            }
            return spill;
        }

        /**
         * Counts what is held from here on. Half of its share is a query's whatever others hold.
         *
         * @param bytes of heap, about; less than 0 for what is held no more
         * @throws QueryException if there is no room for so much more
         */
        public void take(long bytes) {
            if (bytes == 0 || !count(bytes)) {
                return;
            }
            boolean full;
            if (whole != null) {
                whole.take(bytes);
                full = ownMax < Long.MAX_VALUE && own() > ownMax;
            } else {
                full = held.addAndGet(bytes) > bytesMax && own() > share() / 2;
            }
            if (full && bytes > 0) {
                throw QueryException.tooCostly(
                        ("what this statement must hold in memory before it can answer takes more"
                                        + " than the %d MB that this node has for all queries: GROUP BY fewer"
                                        + " tags, name measurements in FROM, ask for less time or fewer series in WHERE, or"
                                        + " give the node a larger heap; LIMIT helps only without GROUP BY")
                                .formatted(bytesMax >> 20));
            }
        }

        /** Has something released when this closes; for the thread that will close it. */
        public void onClose(Runnable release) {
            releases.add(release);
        }

        private synchronized boolean count(long bytes) {
            own += closed ? 0 : bytes;
            return !closed;
        }

        /** Bytes that are counted here, those of its parts too. */
        public synchronized long own() {
            return own;
        }

        @Override
        public void close() {
            long rest;
            synchronized (this) {
                if (closed) {
                    return;
                }
                closed = true;
                rest = own;
                if (spill != null) {
                    spill.close();
                }
            }
            if (whole != null) {
                whole.take(-rest);
            } else {
                held.addAndGet(-rest);
                queries.decrementAndGet();
            }
            releases.forEach(Runnable::run);
            releases.clear();
        }
    }
}
