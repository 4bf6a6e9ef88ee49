package io.annealdb.query.exec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * A short read that is likely to be wanted, and its answers until it is. Any thread may bring
 * answers.
 */
final class ExpectedRead<A> implements AutoCloseable {
    private final List<ShardSource> shards;
    private final ShortRead<A> form;
    private final AtomicLong bytesLeft;
    private final Map<ShardSource, A> answers = new LinkedHashMap<>(); // guarded by this
    private long bytes; // guarded by this, as the next two
    private boolean overflowed;
    private boolean closed;
    private boolean asked;

    /**
     * @param bytesLeft for the answers that wait, of this read and others
     */
    ExpectedRead(List<ShardSource> shards, ShortRead<A> form, AtomicLong bytesLeft) {
        this.shards = shards;
        this.form = form;
        this.bytesLeft = bytesLeft;
    }

    boolean is(List<ShardSource> wanted, ShortRead<?> wantedForm) {
        return shards.equals(wanted) && form.equals(wantedForm);
    }

    boolean isAsked() {
        return asked;
    }

    /**
     * @param waits whether its answers are not taken at once, and so need room
     */
    LittleRead<A> ask(boolean waits) {
        asked = true;
        return new LittleRead<>(shards, form, (shard, answer) -> add(shard, answer, waits));
    }

    /** A shard whose answer has no room is read by itself, as one that has much to read. */
    private synchronized void add(ShardSource shard, A answer, boolean waits) {
        long more = waits ? form.heapBytes(answer) : 0;
        if (closed || more > Math.max(0, bytesLeft.get())) {
            overflowed = true;
            form.discard(answer);
            return;
        }
        bytesLeft.addAndGet(-more);
        bytes += more;
        answers.put(shard, answer);
    }

    /** Whether a shard has answered in vain. */
    synchronized boolean hasOverflowed() {
        return overflowed;
    }

    /** Hands on the answers; once. */
    synchronized void giveTo(BiConsumer<ShardSource, A> each) {
        answers.forEach(each);
        answers.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        answers.values().forEach(form::discard);
        answers.clear();
        bytesLeft.addAndGet(bytes);
        bytes = 0;
    }
}
