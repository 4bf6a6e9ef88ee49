package io.annealdb.query.partial;

import com.google.common.collect.Iterators;
import io.annealdb.points.KeySort;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Sorts and counts more byte strings than memory has room for: the rest goes through the
 * statement's disk. For one thread.
 */
public final class DistinctTexts {
    /** An entry, the header of its text, and its places in the arrays that it is sorted in. */
    private static final int ENTRY_BYTES = 100;

    /** A text, and how often it was added. */
    public record Counted(byte[] text, long count) {}

    private final Spill spill;
    private final QueryContext context;
    private final HeldBytes held;
    private final DistinctRuns runs;
    private List<DistinctValue> entries = new ArrayList<>();
    private long bytes;
    private long bytesMax;

    /**
     * @param context counts what is in memory, until its room is closed
     */
    public DistinctTexts(QueryContext context) {
        this.spill = context.room().spill();
        this.context = context;
        this.held = new HeldBytes(context::hold);
        this.runs = new DistinctRuns(spill, true);
        this.bytesMax = Math.min(spill.bytesInMemory(), context.room().share());
    }

    /**
     * @param text not to be changed afterwards
     */
    public void add(byte[] text) {
        add(text, 1);
    }

    /** The same, so many times. */
    public void add(byte[] text, long count) {
        entries.add(new DistinctValue(0, text, count, 0, 0));
        bytes += ENTRY_BYTES + text.length;
        if (bytes > bytesMax) {
            makeRoom();
        }
        held.are(bytes);
    }

    /** Merges equal texts; if that is not enough, moves all to disk. */
    private void makeRoom() {
        mergeEqual();
        if (bytes > bytesMax / 2 && spill.hasDisk()) {
            runs.add(entries.iterator());
            entries.clear();
            bytes = 0;
        }
        bytesMax = Math.max(bytesMax, 2 * bytes);
        context.checkCancelled();
    }

    private void mergeEqual() {
        List<DistinctValue> merged = new ArrayList<>();
        bytes = 0;
        for (DistinctValue entry : KeySort.sorted(entries, DistinctValue::text)) {
            int last = merged.size() - 1;
            if (last >= 0 && Arrays.equals(merged.get(last).text(), entry.text())) {
                merged.set(last, merged.get(last).and(entry, true));
            } else {
                merged.add(entry);
                bytes += ENTRY_BYTES + entry.text().length;
            }
        }
        entries = merged;
    }

    /** Each text once, in the order of unsigned bytes. None may be added afterwards. */
    public Iterator<Counted> sorted() {
        mergeEqual();
        return Iterators.transform(
                runs.merged(List.of(entries.iterator())),
                entry -> new Counted(entry.text(), entry.count()));
    }
}
