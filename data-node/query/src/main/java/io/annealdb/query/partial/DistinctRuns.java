package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Distinct values that memory has no room for, on disk: each time they are too many they make a
 * sorted run, and all runs are read side by side. For one thread.
 */
final class DistinctRuns {
    private final Spill spill;
    private final boolean ascending;

    private List<SpilledBlocks> runs = new ArrayList<>();

    /**
     * @param ascending the statement's order of time
     */
    DistinctRuns(Spill spill, boolean ascending) {
        this.spill = spill;
        this.ascending = ascending;
    }

    Spill spill() {
        return spill;
    }

    /** Writes down what comes in the order of values. */
    void add(Iterator<DistinctValue> sorted) {
        if (sorted.hasNext()) {
            runs.add(write(sorted));
        }
    }

    private SpilledBlocks write(Iterator<DistinctValue> sorted) {
        return new RecordSort<>(DistinctValue.FORM, spill).write(sorted);
    }

    /** Takes in the runs of the same statement. */
    void addAll(DistinctRuns others) {
        runs.addAll(others.runs);
    }

    /** Visits what each run has: a value may come several times. */
    void forEach(Consumer<DistinctValue> visitor) {
        runs.forEach(run -> run.records(DistinctValue::read).forEachRemaining(visitor));
    }

    /** How many numbers {@link #forEach} gives, at most. */
    long numbersMax() {
        return runs.stream().mapToLong(SpilledBlocks::bytes).sum()
                / DistinctValue.WRITTEN_BYTES_MIN;
    }

    /**
     * All values, each once and in order.
     *
     * @param others runs that are in memory
     */
    Iterator<DistinctValue> merged(List<Iterator<DistinctValue>> others) {
        runs = SpilledBlocks.fewer(runs, some -> write(merged(some, List.of())));
        return merged(runs, others);
    }

    private Iterator<DistinctValue> merged(
            List<SpilledBlocks> some, List<Iterator<DistinctValue>> others) {
        List<Iterator<DistinctValue>> all = new ArrayList<>(others);
        some.forEach(run -> all.add(run.records(DistinctValue::read)));
        return new DistinctMerge(all, ascending);
    }

    /** Writes where they are, for {@link #load}. */
    void save(ByteWriter out) {
        out.writeUnsigned(runs.size());
        runs.forEach(run -> run.save(out));
    }

    /** Takes in runs that lie in the same spill. */
    void load(ByteReader in) {
        for (int left = in.readCount(in.remaining(), "runs"); left > 0; left--) {
            runs.add(SpilledBlocks.load(in, spill));
        }
    }
}
