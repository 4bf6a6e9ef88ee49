package io.annealdb.storage.series;

import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;

/** The entries of a table that can still be read. */
final class TableRemains {
    /** Takes the entry that a cursor stands at. */
    interface Visitor {
        void entry(TableCursor cursor) throws IOException;
    }

    private final SortedTable table;

    /** Empty where no chunk can be found. */
    private final Optional<BitSet> whole;

    /** Reads all of the table. */
    TableRemains(SortedTable table) {
        this.table = table;
        this.whole = table.wholeChunks();
    }

    boolean isWhole() {
        return whole.isPresent() && whole.get().cardinality() == table.chunkCount();
    }

    /** Whether an entry with this key would have been in a part that cannot be read. */
    boolean isLost(byte[] key) {
        return whole.isEmpty() || !whole.get().get(table.chunkOf(key, key.length, 0));
    }

    /** In the order of their keys. */
    void forEach(Visitor visitor) throws IOException {
        BitSet chunks = whole.orElseGet(BitSet::new);
        // Stretch by stretch: a cursor reads ahead across small gaps.
        for (int first = chunks.nextSetBit(0), end; first >= 0; first = chunks.nextSetBit(end)) {
            end = chunks.nextClearBit(first);
            BitSet stretch = new BitSet();
            stretch.set(first, end);
            for (TableCursor cursor = table.cursorOver(stretch); cursor.next(); ) {
                visitor.entry(cursor);
            }
        }
    }
}
