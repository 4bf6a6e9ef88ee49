package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.query.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Saves a statement of several reads a round trip for each: the short reads that it expects are
 * sent with the first one, and their answers wait for their turn. An answer serves only a read that
 * is equal, so a wrong expectation costs work, and changes no result. For one statement and one
 * thread.
 *
 * <pre>
 *   expect A, B, C ─▶ read A: asks A, B, C ─▶ read B: has its answers ─▶ read D: asks D
 * </pre>
 */
public final class ReadsAhead implements AutoCloseable {
    /** Of one round trip. A peer answers them one after the other. */
    public static final int AT_ONCE_MAX = 16;

    private final Assumptions assumptions;
    private final ReadBudget budget;
    private final List<ExpectedRead<?>> expected = new ArrayList<>();
    private List<ExpectedRead<?>> probed; // null unless the reads of a probe are being announced

    /**
     * @param budget statements that are begun together share one
     */
    public ReadsAhead(Assumptions assumptions, ReadBudget budget) {
        this.assumptions = assumptions;
        this.budget = budget;
    }

    Assumptions assumptions() {
        return assumptions;
    }

    /** In the order in which they will be wanted. */
    <A> void expect(List<ShardSource> shards, ShortRead<A> form) {
        if (shards.isEmpty()) {
            return;
        }
        int known = probed == null ? -1 : indexOf(shards, form);
        if (known < 0) {
            expected.add(new ExpectedRead<>(shards, form, budget));
        }
        if (probed != null) {
            probed.add(expected.get(known < 0 ? expected.size() - 1 : known));
        }
    }

    /**
     * Makes some short reads, to find out how much there is to read. Their answers wait.
     *
     * @param announcing {@link #expect}s them, whether or not they are expected already
     * @throws OutdatedPlanException if what is assumed does not hold
     */
    Probe probe(Runnable announcing) {
        List<ExpectedRead<?>> reads = new ArrayList<>();
        probed = reads;
        try {
            announcing.run();
        } finally {
            probed = null;
        }
        boolean complete =
                !reads.isEmpty()
                        && (reads.get(0).isAsked() || tryToAsk(reads.get(0)))
                        && Iterables.all(reads, read -> !read.isAsked() || read.isComplete());
        return new Probe(
                complete,
                () -> {
                    expected.removeAll(reads);
                    reads.forEach(ExpectedRead::close);
                });
    }

    /** False if memory has no room: whoever makes the read next has a way out of that. */
    private boolean tryToAsk(ExpectedRead<?> first) {
        try {
            return askWithNext(first);
        } catch (QueryException e) {
            if (!e.isTooCostly()) {
                throw e;
            }
            return false;
        }
    }

    /**
     * @param complete whether the short reads have brought all, of those that fit one round trip
     * @param discard for a caller who will not make them
     */
    public record Probe(boolean complete, Runnable discard) {}

    boolean expectsAny() {
        return !expected.isEmpty();
    }

    /**
     * Gives the answers of shards that have little to read.
     *
     * @param each may take answers of other shards too
     * @throws OutdatedPlanException if what is assumed does not hold
     */
    <A> void read(List<ShardSource> shards, ShortRead<A> form, BiConsumer<ShardSource, A> each) {
        try (ExpectedRead<A> wanted = take(shards, form)) {
            if (wanted != null && (wanted.isAsked() || askWithNext(wanted))) {
                wanted.giveTo(each);
                if (wanted.hasOverflowed()) {
                    dropUnasked(); // theirs would be as large
                }
                return;
            }
        }
        if (!shards.isEmpty()) {
            long bytesMax = budget.allowance(shards.size());
            assumptions.read(List.of(new LittleRead<>(shards, form, bytesMax, each)));
        }
    }

    @SuppressWarnings("unchecked") // its form is equal
    private <A> ExpectedRead<A> take(List<ShardSource> shards, ShortRead<A> form) {
        int index = indexOf(shards, form);
        return index < 0 ? null : (ExpectedRead<A>) expected.remove(index);
    }

    private int indexOf(List<ShardSource> shards, ShortRead<?> form) {
        return Iterables.indexOf(expected, read -> read.is(shards, form));
    }

    /** False if memory has no room for them together: each has its own way out of that. */
    private boolean askWithNext(ExpectedRead<?> wanted) {
        List<LittleRead<?>> reads = new ArrayList<>();
        reads.add(wanted.ask());
        reads.addAll(next(AT_ONCE_MAX - 1, 1));
        try {
            assumptions.read(reads);
            return true;
        } catch (QueryException e) {
            close();
            if (reads.size() > 1 && e.isTooCostly()) {
                return false;
            }
            throw e;
        }
    }

    /**
     * @param statements that ask about as many at the same time
     */
    private List<LittleRead<?>> next(int count, int statements) {
        List<ExpectedRead<?>> next =
                expected.stream().filter(read -> !read.isAsked()).limit(count).toList();
        return Each.map(next, read -> read.askAhead(statements * next.size()));
    }

    private void dropUnasked() {
        expected.removeIf(read -> !read.isAsked());
    }

    /**
     * The first reads and all checks, for a caller who asks them together with those of other
     * statements. {@link Assumptions#verify} is to follow.
     *
     * @param statements how many there are, at most {@link #AT_ONCE_MAX}
     */
    public List<Inquiry<?>> firstInquiries(int statements) {
        return assumptions.withChecks(next(AT_ONCE_MAX / statements, statements));
    }

    /** Nothing is expected any more. */
    @Override
    public void close() {
        expected.forEach(ExpectedRead::close);
        expected.clear();
    }
}
