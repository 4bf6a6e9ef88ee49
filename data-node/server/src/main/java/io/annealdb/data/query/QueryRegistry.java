package io.annealdb.data.query;

import com.codahale.metrics.Counter;
import com.codahale.metrics.Gauge;
import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import com.sun.management.ThreadMXBean;
import io.annealdb.data.monitor.SummedTimer;
import io.annealdb.data.peer.QueryInfo;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.SpillFolder;
import io.grpc.Context;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queries that this node runs: bounds how many there are, and each one's time; tells of them,
 * and ends them. Any thread may use it.
 */
public final class QueryRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(QueryRegistry.class);

    /** The last three digits of a query's id are those of its node. */
    private static final int NODES = 1_000;

    /** Whoever has allocated less, in bytes, does not fill a heap. */
    private static final long LARGE_MIN = 32 << 20;

    /** A slow query is logged at its end, or earlier if it runs for so much longer. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final NodeId self;
    private final QuerySettings settings;
    private final InstantSource clock;
    private final Timer finished;
    private final Counter killed;
    private final Meter slow;
    private final QueryMemory memory;
    private final Semaphore places;
    private final AtomicLong begun = new AtomicLong();
    private final ConcurrentMap<Long, Running> running = new ConcurrentHashMap<>();
    private final Set<Running> served = ConcurrentHashMap.newKeySet();

    /** Its queries write nothing down. */
    public QueryRegistry(
            NodeId self, QuerySettings settings, InstantSource clock, MetricRegistry metrics) {
        this(self, settings, clock, metrics, SpillFolder.NONE);
    }

    /**
     * @param spills where queries write down what memory has no room for
     */
    public QueryRegistry(
            NodeId self,
            QuerySettings settings,
            InstantSource clock,
            MetricRegistry metrics,
            SpillFolder spills) {
        this.memory = QueryMemory.ofHeap(spills, settings.bufferBytes());
        this.places =
                new Semaphore(
                        settings.concurrentMax() > 0
                                ? settings.concurrentMax()
                                : Integer.MAX_VALUE);
        this.self = self;
        this.settings = settings;
        this.clock = clock;
        this.finished = SummedTimer.in(metrics, "query.finished");
        this.killed = metrics.counter("query.killed");
        this.slow = metrics.meter("query.slow");
        metrics.registerGauge("query.running", (Gauge<Integer>) running::size);
        metrics.registerGauge("query.served", (Gauge<Integer>) served::size);
        metrics.registerGauge("query.begun", (Gauge<Long>) begun::get);
    }

    /**
     * @param text makes its statements' text, without passwords, when somebody looks
     * @throws QueryException if as many run as may
     */
    RunningQuery begin(Supplier<String> text, String database) {
        int most = settings.concurrentMax();
        if (!places.tryAcquire()) {
            throw QueryException.passing(
                    "max-concurrent-queries limit exceeded(" + most + ", " + most + ")", null);
        }
        return register(text, database, true);
    }

    /** For whoever has to see and end those that take all places. */
    RunningQuery beginBeyondLimit(Supplier<String> text, String database) {
        return register(text, database, false);
    }

    private Running register(Supplier<String> text, String database, boolean hasPlace) {
        long id = begun.incrementAndGet() * NODES + self.value() % NODES;
        Running query = new Running(id, text, database, settings.timeout(), settings.slowAfter());
        query.hasPlace = hasPlace;
        running.put(id, query);
        return query;
    }

    /**
     * Begins a read for a query of another node. It is shown and bounded there; here it counts when
     * the heap is nearly full.
     *
     * @param text for the log
     */
    public RunningQuery serve(String text) {
        Running read = new Running(0, () -> text, "", Duration.ZERO, Duration.ZERO);
        served.add(read);
        return read;
    }

    /** Whether a query of that id can be one of a node's. */
    static boolean isOf(NodeId node, long id) {
        return id % NODES == node.value() % NODES;
    }

    /** By id. */
    public List<QueryInfo> running() {
        return running.values().stream()
                .map(Running::info)
                .sorted(Comparator.comparingLong(QueryInfo::id))
                .toList();
    }

    /**
     * Ends a query at its next look.
     *
     * @return whether it runs here
     */
    public boolean kill(long id) {
        Running query = running.get(id);
        if (query == null) {
            return false;
        }
        query.cancel();
        killed.inc();
        LOG.info("Query {} is killed: {}", id, query);
        return true;
    }

    /**
     * Ends queries whose time is up although they wait for a peer: the others see it themselves.
     * Those that are slow and do not end are logged. To be called now and then.
     */
    public void endOverdue() {
        Instant now = clock.instant();
        running.values().forEach(query -> query.logIfStuck(now));
        running.values().stream()
                .filter(query -> now.isAfter(query.deadline))
                .forEach(query -> query.calls.cancel(null));
    }

    /**
     * Ends those queries, and reads for some, that have allocated most: the heap is nearly full.
     * One, if there are few; a quarter of many, since a collection of a full heap takes long.
     *
     * @param needed asked only if there are such queries; none is ended if it says no
     * @return whether there was one that may be the reason
     */
    public boolean endLargest(BooleanSupplier needed) {
        List<Running> large =
                Stream.concat(running.values().stream(), served.stream())
                        .filter(query -> !query.tooLarge && query.allocated() > LARGE_MIN)
                        .toList();
        if (large.isEmpty() || !needed.getAsBoolean()) {
            return !large.isEmpty();
        }
        Each.sorted(large, query -> -query.allocated()).stream()
                .limit((large.size() + 3) / 4)
                .forEach(query -> {
                    query.tooLarge = true;
                    query.calls.cancel(null);
                    killed.inc();
                    LOG.warn("The heap is nearly full: query {} is ended: {}", query.id, query);
                });
        return true;
    }

    private final class Running implements RunningQuery, BooleanSupplier {
        private final long id;
        private final Supplier<String> text;
        private final String database;
        private final Instant start = clock.instant();
        private final Instant deadline;
        private final Instant slowFrom;
        private final Context.CancellableContext calls = Context.ROOT.withCancellation();
        private final long thread = Thread.currentThread().threadId();
        private final long allocatedBefore = THREADS.getThreadAllocatedBytes(thread);
        private final QueryMemory.Room room = memory.enter();
        private boolean hasPlace; // set before another thread sees it
        private volatile boolean cancelled;
        private volatile boolean tooLarge;
        private volatile boolean calledStuck;
        private volatile String user = "";
        private volatile String address = "";
        private volatile long rows;

        Running(
                long id,
                Supplier<String> text,
                String database,
                Duration timeout,
                Duration slowAfter) {
            this.id = id;
            this.text = text;
            this.database = database;
            this.deadline = after(timeout);
            this.slowFrom = after(slowAfter);
        }

        /** Never, for zero. */
        private Instant after(Duration duration) {
            return duration.isZero() ? Instant.MAX : start.plus(duration);
        }

        QueryInfo info() {
            return new QueryInfo(id, text.get(), database, duration(), cancelled);
        }

        private Duration duration() {
            Duration since = Duration.between(start, clock.instant());
            return since.isNegative() ? Duration.ZERO : since;
        }

        @Override
        public void cancel() {
            cancelled = true;
            calls.cancel(null);
        }

        @Override
        public <T> T call(Supplier<T> peers) {
            Context before = calls.attach();
            try {
                return peers.get();
            } finally {
                calls.detach(before);
            }
        }

        @Override
        public BooleanSupplier cancelled() {
            return this;
        }

        @Override
        public boolean isEnded() {
            return cancelled || tooLarge || isOverdue();
        }

        private boolean isOverdue() {
            return deadline != Instant.MAX && clock.instant().isAfter(deadline);
        }

        @Override
        public QueryMemory.Room room() {
            return room;
        }

        /** Bytes, since it began, by the thread that runs it. */
        long allocated() {
            return THREADS.getThreadAllocatedBytes(thread) - allocatedBefore;
        }

        @Override
        public boolean getAsBoolean() {
            if (tooLarge) {
                throw QueryException.tooCostly(
                        "the query was ended, since this node's memory was nearly full: ask for"
                                + " less time or fewer series, or give the node a larger heap");
            }
            if (isOverdue()) {
                throw QueryException.tooCostly("query-timeout limit exceeded");
            }
            return cancelled;
        }

        @Override
        public void askedBy(String who, String where) {
            user = who;
            address = where;
        }

        @Override
        public void answered(long more) {
            rows += more; // by the one thread that runs it
        }

        private void logIfSlow() {
            if (clock.instant().isAfter(slowFrom)) {
                slow.mark();
                LOG.warn("Slow query: {}", this);
            }
        }

        private void logIfStuck(Instant now) {
            if (!calledStuck
                    && slowFrom != Instant.MAX
                    && now.isAfter(slowFrom.plus(STUCK_AFTER))) {
                calledStuck = true;
                LOG.warn("Slow query, which still runs (KILL QUERY {} ends it): {}", id, this);
            }
        }

        /** For the log: one line, whatever is in its text. */
        @Override
        public String toString() {
            return "duration=%.3fs user=%s client=%s database=%s rows=%d text=%s"
                    .formatted(
                            duration().toMillis() / 1e3,
                            QuotedText.of(user),
                            address.isEmpty() ? "-" : address,
                            QuotedText.of(database),
                            rows,
                            QuotedText.of(text.get()));
        }

        @Override
        public void close() {
            calls.cancel(null);
            room.close();
            served.remove(this);
            if (running.remove(id) != null) {
                places.release(hasPlace ? 1 : 0);
                logIfSlow();
                finished.update(duration().toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }
}
