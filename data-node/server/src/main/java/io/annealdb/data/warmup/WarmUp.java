package io.annealdb.data.warmup;

import com.google.common.collect.Iterables;
import io.annealdb.points.time.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Code that the JVM has not compiled yet is many times slower. So a node that has nothing to do
 * asks a few hundred queries of an {@link Example}, once, before its first users do.
 *
 * <pre>
 *   WAITING ── idle for some seconds ─▶ ASKING ── all asked, or the node closes ─▶ over
 *      ▲                                  │
 *      └────── a request, a write ────────┘
 * </pre>
 */
public final class WarmUp implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /**
     * After as many, what a short query runs through once has been compiled: the first compiler
     * takes methods that have run 30 times, as {@code anneal} starts the JVM. Half as many make the
     * first queries a seventh slower; half as many again would cost a start 3 s of CPU more, for
     * next to nothing.
     */
    static final int QUERIES = 640;

    static final Duration LOOK = Duration.ofSeconds(1);

    /** Looks in a row at which the node was idle. */
    static final int IDLE_LOOKS = 2;

    /** What an idle node takes of a processor from one look to the next: heartbeats, gossip. */
    private static final long IDLE_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * What dashboards ask of a few series: most of what a node is asked. The second day may lie on
     * a peer.
     */
    static final List<String> SHORT =
            List.of(
                    "SELECT max(\"user\") FROM load WHERE (machine = 'm3') AND time >="
                            + " '1970-01-02T00:20:00Z' AND time < '1970-01-02T01:20:00Z' GROUP BY"
                            + " time(1m)",
                    "SELECT mean(\"user\"), max(\"system\"), max(wait), max(idle) FROM load WHERE"
                            + " (machine = 'm1' OR machine = 'm10') AND time >= 0s AND time <"
                            + " 98400s GROUP BY time(1h) fill(null)",
                    "SELECT * FROM load WHERE (\"user\" > 80.0) AND (machine = 'm10') AND time >="
                            + " '1970-01-01T03:00:00Z' AND time < '1970-01-02T00:40:00Z'");

    /** What reads all series. */
    static final List<String> LONG =
            List.of(
                    "SELECT mean(wait), sum(\"system\") FROM load WHERE time >= 0s AND time < 12000s"
                            + " GROUP BY time(1h), machine",
                    "SELECT * FROM load WHERE \"user\" > 90 AND time >= 0s AND time < 12000s",
                    "SELECT max(\"user\") FROM load WHERE time < 11000s GROUP BY time(1m) ORDER BY"
                            + " time DESC LIMIT 5",
                    "SELECT last(\"user\"), count(wait) FROM load WHERE room =~ /r[01]/ AND time <"
                            + " 1d GROUP BY room",
                    "SELECT * FROM load WHERE time < 1d GROUP BY machine ORDER BY time DESC LIMIT"
                            + " 1");

    /** What fills the menus of a dashboard, and a series over all shards. */
    static final List<String> BROWSING =
            List.of(
                    "SHOW MEASUREMENTS LIMIT 100",
                    "SHOW TAG VALUES FROM load WITH KEY = machine WHERE room = 'r0'",
                    "SELECT wait FROM load WHERE machine = 'm3'",
                    "SHOW FIELD KEYS FROM load");

    /** Of so many queries one is browsing. */
    private static final int BROWSING_EVERY = 4;

    /** Of so many of the others one is long: its code runs once a series, so fewer do. */
    private static final int LONG_EVERY = 8;

    private static String statement(int number) {
        int browsed = number / BROWSING_EVERY;
        if (number % BROWSING_EVERY == BROWSING_EVERY - 1) {
            return BROWSING.get(browsed % BROWSING.size());
        }
        int other = number - browsed;
        return other % LONG_EVERY == 0
                ? LONG.get(other / LONG_EVERY % LONG.size())
                : SHORT.get(other % SHORT.size());
    }

    /** What can be asked until it is closed. */
    interface Database extends Closeable {
        String ask(String statement) throws IOException;
    }

    /** Makes one. */
    interface Opening {
        Database open() throws IOException;
    }

    private final Opening example;
    private final Scheduler scheduler;
    private final LongSupplier work;
    private final LongSupplier cpuNanos;
    private Scheduler.Task looking = () -> {};
    private long seenWork = -1;
    private long seenCpuNanos;
    private int idleLooks;
    private int asked;
    private volatile boolean closed;

    /**
     * @param work counts what others want of the node; it never falls
     * @param cpuNanos what the process has used
     * @param hasPeers whether the cluster has other nodes, which will be asked too
     */
    public WarmUp(
            Scheduler scheduler,
            InstantSource clock,
            LongSupplier work,
            LongSupplier cpuNanos,
            BooleanSupplier hasPeers) {
        this(
                () -> new Example(scheduler, clock, hasPeers.getAsBoolean()),
                scheduler,
                work,
                cpuNanos);
    }

    WarmUp(Opening example, Scheduler scheduler, LongSupplier work, LongSupplier cpuNanos) {
        this.example = example;
        this.scheduler = scheduler;
        this.work = work;
        this.cpuNanos = cpuNanos;
    }

    /** Asks each statement once, here and of a peer: that loads the classes of a query's way. */
    public static void rehearse(Scheduler scheduler, InstantSource clock) throws IOException {
        for (boolean hasPeer : List.of(false, true)) {
            try (Database database = new Example(scheduler, clock, hasPeer)) {
                for (String statement : Iterables.concat(SHORT, LONG, BROWSING)) {
                    database.ask(statement);
                }
            }
        }
    }

    public void start() {
        looking = scheduler.every(LOOK, this::look);
    }

    /** One at a time: the scheduler plans the next when it has ended. */
    private void look() {
        if (closed || asked == QUERIES) {
            looking.cancel();
            return;
        }
        long nowWork = work.getAsLong();
        long nowCpuNanos = cpuNanos.getAsLong();
        boolean idle = nowWork == seenWork && nowCpuNanos - seenCpuNanos < IDLE_CPU_NANOS;
        idleLooks = idle ? idleLooks + 1 : 0;
        seenWork = nowWork;
        if (idleLooks == IDLE_LOOKS) {
            ask();
            idleLooks = 0;
        }
        seenCpuNanos = cpuNanos.getAsLong();
    }

    private void ask() {
        try (Database database = example.open()) {
            while (asked < QUERIES && !closed && work.getAsLong() == seenWork) {
                long before = cpuNanos.getAsLong();
                database.ask(statement(asked++));
                // As long a pause: half of a processor is enough for what nobody waits for.
                LockSupport.parkNanos(cpuNanos.getAsLong() - before);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("the first queries will be slow", e);
            asked = QUERIES;
        }
    }

    /** Ends it after the query that is being asked. */
    @Override
    public void close() {
        closed = true;
        looking.cancel();
    }
}
