package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.query.Spill;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds the distinct strings among many, by hybrid hash aggregation as a {@link NumberTally} does.
 * Once all are added, it gives small tables, of which one has a string in slot 0 with all its rows.
 * For one use by one thread.
 */
final class TextTally extends AbstractIterator<DistinctTable> {
    private static final int ENTRIES_MAX = 1 << 14;
    private static final int PARTITIONS_MAX = 256;

    /** Where most strings will miss the table, it stays nearly empty. */
    private static final int SPARSE_SHARE = 16;

    /** The part of what the statement may hold that a table takes, and the partitions of a pass. */
    private static final int MEMORY_SHARE = 8;

    private final Spill spill;
    private final long bytesMax;
    private final Deque<TextList> waiting = new ArrayDeque<>();
    private DistinctTable table;
    private boolean given; // that table
    private TextList[] partitions; // of this pass
    private int pass;
    private int entriesMax;

    /**
     * @param like a table of the same call
     * @param count about how many strings will be added
     * @param bytes what they take packed, about
     * @param spill takes the partitions that memory has no room for
     */
    TextTally(DistinctTable like, long count, long bytes, Spill spill) {
        this.spill = spill;
        this.bytesMax = Math.max(1, spill.bytesInMemory() / MEMORY_SHARE);
        begin(like, count, bytes);
    }

    private void begin(DistinctTable like, long count, long bytes) {
        double tables =
                Math.max(
                        (double) count / ENTRIES_MAX,
                        (double) like.heapBytesOfTexts(count, bytes) / bytesMax);
        entriesMax = tables <= 1 ? ENTRIES_MAX : Math.max(1, ENTRIES_MAX / SPARSE_SHARE);
        table = like.empty((int) Math.min(count, entriesMax));
        // Some get more than their share.
        partitions = new TextList[(int) Math.min(2 + tables * 1.5, PARTITIONS_MAX)];
    }

    void add(TextEntry entry) {
        long hash = entry.hash();
        if (table.size() < entriesMax && table.heapBytes() < bytesMax) {
            table.add(0, hash, entry);
        } else if (!table.addIfKnown(0, hash, entry)) {
            TextList partition = partition(hash);
            partition.add(entry);
            if (partition.heldBytes() * partitions.length > bytesMax) {
                partition.spillTo(spill);
            }
        }
    }

    private TextList partition(long hash) {
        long ofPass = ItemHash.mix(hash + pass) >>> Integer.SIZE; // unrelated to the pass before
        int index = (int) (ofPass * partitions.length >>> Integer.SIZE);
        if (partitions[index] == null) {
            partitions[index] = new TextList();
        }
        return partitions[index];
    }

    /** Takes the newest partition first, so that few wait. */
    @Override
    protected DistinctTable computeNext() {
        if (given) {
            if (waiting.isEmpty()) {
                return endOfData();
            }
            TextList next = waiting.pop();
            pass++;
            begin(table, next.size(), next.bytes());
            next.forEach(this::add);
        }
        for (TextList partition : partitions) {
            if (partition != null) {
                waiting.push(partition);
            }
        }
        given = true;
        return table;
    }
}
