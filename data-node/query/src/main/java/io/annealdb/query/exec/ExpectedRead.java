package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A short read that is likely to be wanted, and its answers until it is. Any thread may bring
 * answers.
 */
final class ExpectedRead<A> implements AutoCloseable {
    private final List<ShardSource> shards;
    private final ShortRead<A> form;
    private final ReadBudget budget;
    private final Map<ShardSource, A> answers = new LinkedHashMap<>(); // guarded by this
    private long bytes; // guarded by this, as the next two
    private boolean overflowed;
    private boolean closed;
    private boolean asked;

    ExpectedRead(List<ShardSource> shards, ShortRead<A> form, ReadBudget budget) {
        this.shards = shards;
        this.form = form;
        this.budget = budget;
    }

    boolean is(List<ShardSource> wanted, ShortRead<?> wantedForm) {
        return shards.equals(wanted) && form.equals(wantedForm);
    }

    boolean isAsked() {
        return asked;
    }

    /** For answers that are taken at once. */
    LittleRead<A> ask() {
        return ask(budget.allowance(shards.size()), false);
    }

    /** As one of so many reads whose answers wait. */
    LittleRead<A> askAhead(int reads) {
        return ask(budget.allowanceAhead(reads), true);
    }

    private LittleRead<A> ask(long bytesMax, boolean waits) {
        asked = true;
        return new LittleRead<>(
                shards, form, bytesMax, (shard, answer) -> add(shard, answer, waits));
    }

    /** A shard whose answer has no room is read by itself, as one that has much to read. */
    private synchronized void add(ShardSource shard, A answer, boolean waits) {
        long more = waits ? form.heapBytes(answer) : 0;
        if (closed || !budget.take(more)) {
            overflowed = true;
            form.discard(answer);
            return;
        }
        bytes += more;
        answers.put(shard, answer);
    }

    /** Whether a shard has answered in vain. */
    synchronized boolean hasOverflowed() {
        return overflowed;
    }

    /** Whether no shard is left to be read by itself. */
    synchronized boolean isComplete() {
        return Iterables.all(
                shards, shard -> answers.containsKey(shard) && form.hasResult(answers.get(shard)));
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
        budget.giveBack(bytes);
        bytes = 0;
    }
}
