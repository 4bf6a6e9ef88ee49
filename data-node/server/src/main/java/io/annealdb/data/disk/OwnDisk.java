package io.annealdb.data.disk;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whether this node's disk answers. It does not while rows are being stored here and for a while
 * none have been, or while a single call, whatever it is, does not return. It fails from a write or
 * fsync that ends in an error until an fsync succeeds. Any thread may use it.
 */
public final class OwnDisk {
    private static final long ROWS_MILLIS_MAX = Duration.ofSeconds(1).toMillis();

    /** A disk that is merely busy takes less for one call. */
    private static final long CALL_MILLIS_MAX = Duration.ofSeconds(5).toMillis();

    /** Leaves time for the fsync of a large file on a slow disk, which a repair causes itself. */
    private static final Duration UNRESPONSIVE_AFTER = Duration.ofSeconds(15);

    /** A failure says nothing of a disk that has not been written to for so long. */
    private static final long FAILURE_MILLIS_MAX = Duration.ofMinutes(1).toMillis();

    private record Failure(String message, long atMillis) {}

    private final InstantSource steady;
    private volatile Optional<Failure> failure = Optional.empty();
    private final AtomicInteger storing = new AtomicInteger();
    private volatile long storedAt;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();

    public OwnDisk(InstantSource steady) {
        this.steady = steady;
    }

    /** A call that is under way until closed. */
    final class Call implements AutoCloseable {
        private final String what;
        private final String path;
        private final long since = steady.millis();
        private final int thread = Thread.currentThread().hashCode();

        private Call(String what, String path) {
            this.what = what;
            this.path = path;
        }

        private String text() {
            return " (" + what + " " + path + ")";
        }

        /** The identity hash of a new object costs a call into the JVM, at each read of a block. */
        @Override
        public int hashCode() {
            return thread;
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public void close() {
            calls.remove(this);
        }
    }

    /**
     * The disk is called now.
     *
     * @param what is done, as in "write"
     */
    Call call(String what, String path) {
        Call call = new Call(what, path);
        calls.add(call);
        return call;
    }

    /** A write or an fsync has ended in an error. */
    void failed(IOException cause) {
        failure = Optional.of(new Failure(cause.getMessage(), steady.millis()));
    }

    /** An fsync has succeeded. */
    void synced() {
        if (failure.isPresent()) {
            failure = Optional.empty();
        }
    }

    /** Rows are handed to the engine now; {@link #stored} must follow. */
    public void storing() {
        if (storing.get() == 0) {
            storedAt = steady.millis();
        }
        storing.incrementAndGet();
    }

    public void stored() {
        storedAt = steady.millis();
        storing.decrementAndGet();
    }

    /** Whether peers should do what they can in this node's place. */
    public boolean hangs() {
        return rowsWait() > ROWS_MILLIS_MAX || longest().isPresent();
    }

    /**
     * Whether a single call has not returned for seconds. Unlike {@link #hangs}, it is not true of
     * a node whose writers merely wait for a flush.
     */
    public boolean isStalled() {
        return longest().isPresent();
    }

    /** Whether it is stalled, and no rows have been stored for as long although some wait. */
    public boolean stallsRows() {
        return rowsWait() > CALL_MILLIS_MAX && isStalled();
    }

    /** Whether it has been stalled for so long that repairs and checks are to go on without it. */
    public boolean isUnresponsive() {
        return stalledFor().compareTo(UNRESPONSIVE_AFTER) > 0;
    }

    /** How long the call that stalls it has been under way; zero if it is not stalled. */
    public Duration stalledFor() {
        return Duration.ofMillis(longest().map(call -> steady.millis() - call.since).orElse(0L));
    }

    /** The error that it has given, if it fails. */
    public Optional<String> failure() {
        return failure.filter(last -> steady.millis() - last.atMillis < FAILURE_MILLIS_MAX)
                .map(Failure::message);
    }

    private long rowsWait() {
        return storing.get() == 0 ? 0 : steady.millis() - storedAt;
    }

    /** The call that has not returned for the longest time, if that is too long. */
    private Optional<Call> longest() {
        long oldest = steady.millis() - CALL_MILLIS_MAX;
        Call found = null;
        for (Call call : calls) { // at each write
            if (call.since < oldest) {
                oldest = call.since;
                found = call;
            }
        }
        return Optional.ofNullable(found);
    }

    /** For operators; empty if it answers, and without errors. */
    public String trouble() {
        Optional<Call> longest = longest();
        long silent = Math.max(rowsWait(), longest.map(c -> steady.millis() - c.since).orElse(0L));
        return silent <= ROWS_MILLIS_MAX
                ? failure().map(why -> "its disk fails: " + why + " Next: dmesg | tail").orElse("")
                : "its disk has not answered for "
                        + silent / 1_000
                        + " s"
                        + longest.map(Call::text).orElse("")
                        + ": other nodes store and read what it would. Next: dmesg | tail";
    }
}
