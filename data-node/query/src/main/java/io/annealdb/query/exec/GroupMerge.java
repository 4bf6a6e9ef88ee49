package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.partial.PickedRow;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.Queue;

/** Merges runs of groups: gives as many groups at a time as memory has room for, in order. */
final class GroupMerge implements Iterator<HeldGroups> {
    private final Aggregation what;
    private final PickedRow beside;
    private final Spill spill;
    private final boolean ascending;
    private final Queue<Cursor> cursors;

    GroupMerge(
            Aggregation what,
            PickedRow beside,
            Spill spill,
            List<SpilledBlocks> runs,
            boolean ascending) {
        this.what = what;
        this.beside = beside;
        this.spill = spill;
        this.ascending = ascending;
        Comparator<Cursor> byKey = Comparator.comparing(Cursor::key);
        // What floats add up to depends on the order in which parts come.
        this.cursors =
                new PriorityQueue<>(
                        (ascending ? byKey : byKey.reversed()).thenComparingInt(Cursor::place));
        for (int place = 0; place < runs.size(); place++) {
            Cursor cursor = new Cursor(runs.get(place), place);
            if (cursor.advance()) {
                cursors.add(cursor);
            }
        }
    }

    @Override
    public boolean hasNext() {
        return !cursors.isEmpty();
    }

    /** Groups that follow all that were given, numbered in the order in which they come. */
    @Override
    public HeldGroups next() {
        if (cursors.isEmpty()) {
            throw new NoSuchElementException("no more groups");
        }
        HeldGroups some = new HeldGroups(what, beside);
        do {
            GroupKey key = cursors.element().key();
            int group = some.numbers().of(key);
            while (!cursors.isEmpty() && cursors.element().key().equals(key)) {
                Cursor cursor = cursors.remove();
                some.states().merge(group, cursor.block.states(), cursor.group);
                if (cursor.advance()) {
                    cursors.add(cursor);
                }
            }
        } while (!cursors.isEmpty() && some.heapBytes() < spill.bytesInMemory() / 2);
        return some;
    }

    /** Goes through one run. */
    private final class Cursor {
        private final SpilledBlocks run;
        private final int place;
        private int blocksRead;
        private HeldGroups block = new HeldGroups(what, beside);
        private int group;

        Cursor(SpilledBlocks run, int place) {
            this.run = run;
            this.place = place;
        }

        int place() {
            return place;
        }

        GroupKey key() {
            return block.numbers().key(group);
        }

        /** Goes to the next group; false at the end. */
        boolean advance() {
            group += ascending ? 1 : -1;
            if (group >= 0 && group < block.size()) {
                return true;
            }
            if (blocksRead == run.size()) {
                return false;
            }
            int next = ascending ? blocksRead : run.size() - 1 - blocksRead;
            blocksRead++;
            block = read(run.block(next));
            group = ascending ? 0 : block.size() - 1;
            return true;
        }

        private HeldGroups read(ByteReader in) {
            HeldGroups groups = new HeldGroups(what, beside);
            while (in.remaining() > 0) {
                int next = groups.numbers().of(new GroupKey(what.tags(), in.readBlock()));
                groups.states().load(next, in, spill);
            }
            return groups;
        }
    }
}
