package io.annealdb.query.partial;

import com.google.common.base.Preconditions;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The values of a slot that are not in the {@link DistinctTable}: a list of numbers that did not
 * repeat, in memory or on disk, and sorted runs that the table has spilled. A value may be in all
 * of these. For one thread.
 */
final class DistinctOverflow {
    /** The part of what the statement may hold that is sorted at once. */
    private static final int CHUNK_SHARE = 4;

    private final boolean ascending;
    private final HeldPoints listed = new HeldPoints();
    private DistinctRuns runs; // null until anything is on disk

    DistinctOverflow(boolean ascending) {
        this.ascending = ascending;
    }

    void list(long number, long time) {
        listed.add(number, time, null);
    }

    /** How many numbers are listed in memory. */
    int held() {
        return listed.held();
    }

    /** That of the statement, if anything is on disk. */
    Spill spill() {
        return runs == null ? Spill.NONE : runs.spill();
    }

    private DistinctRuns runs(Spill spill) {
        runs = runs == null ? new DistinctRuns(spill, ascending) : runs;
        return runs;
    }

    void addAll(DistinctOverflow others) {
        listed.addAll(others.listed);
        if (others.runs != null) {
            runs(others.spill()).addAll(others.runs);
        }
    }

    /** Writes the list to disk, and the table's values as a run. */
    void spillTo(Spill spill, Iterator<DistinctValue> sorted) {
        listed.spillTo(spill);
        runs(spill).add(sorted);
    }

    /** With the table's values: each once, and in order. */
    Iterator<DistinctValue> merged(Iterator<DistinctValue> sorted) {
        DistinctRuns all = new DistinctRuns(spill(), ascending);
        if (runs != null) {
            all.addAll(runs);
        }
        return all.merged(List.of(sorted, sortList(all)));
    }

    /** Returns the last chunk; those before it become runs. */
    private Iterator<DistinctValue> sortList(DistinctRuns into) {
        long room = spill().bytesInMemory() / CHUNK_SHARE / NumberPairs.PAIR_BYTES;
        int capacity = (int) Math.min(listed.count(), Math.max(room, 1));
        NumberPairs[] chunk = {new NumberPairs(capacity)};
        listed.forEach(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        if (chunk[0].isFull()) {
                            into.add(chunk[0].sorted(DistinctValue::once));
                            chunk[0] = new NumberPairs(capacity);
                        }
                        chunk[0].add(numbers[index], times[index]);
                    }
                });
        return chunk[0].sorted(DistinctValue::once);
    }

    /** Visits the listed numbers; nothing may be on disk. */
    void forEachHeld(Consumer<DistinctValue> visitor) {
        Preconditions.checkState(runs == null, "some values are on disk");
        listed.forEach(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        visitor.accept(DistinctValue.once(numbers[index], times[index]));
                    }
                });
    }

    /** What is on disk stays where it is. */
    void save(ByteWriter out) {
        listed.save(out);
        out.writeByte(runs == null ? 0 : 1);
        if (runs != null) {
            runs.save(out);
        }
    }

    void load(ByteReader in, Spill spill) {
        listed.load(in, false, spill);
        if (in.readByte() == 1) {
            runs(spill).load(in);
        }
    }
}
