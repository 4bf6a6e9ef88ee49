package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.exec.BucketStore.Piece;
import io.annealdb.query.partial.PickedRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/** Merges runs of groups: gives as many groups at a time as memory has room for, in order. */
final class GroupMerge implements Iterator<HeldGroups> {
    private final Aggregation what;
    private final PickedRow beside;
    private final BucketStore store;
    private final Predicate<GroupKey> staysOnDisk;
    private final boolean ascending;
    private final Queue<Cursor> cursors;

    /**
     * @param staysOnDisk whether a group has too many buckets for memory
     */
    GroupMerge(
            Aggregation what,
            PickedRow beside,
            BucketStore store,
            Predicate<GroupKey> staysOnDisk,
            List<SpilledBlocks> runs,
            boolean ascending) {
        this.what = what;
        this.beside = beside;
        this.store = store;
        this.staysOnDisk = staysOnDisk;
        this.ascending = ascending;
        this.cursors = new PriorityQueue<>(this::compare);
        for (int place = 0; place < runs.size(); place++) {
            Cursor cursor = new Cursor(runs.get(place), place);
            if (cursor.advance()) {
                cursors.add(cursor);
            }
        }
    }

    /** What floats add up to depends on the order in which the parts of a group come. */
    private int compare(Cursor one, Cursor other) {
        int order = ascending ? one.key.compareTo(other.key) : other.key.compareTo(one.key);
        return order != 0 ? order : Integer.compare(one.place, other.place);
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
            GroupKey key = cursors.element().key;
            int group = some.numbers().of(key);
            if (staysOnDisk.test(key)) {
                some.leaveOnDisk(group, mergeOnDisk(key), store);
            } else {
                merge(key, some, group);
            }
        } while (!cursors.isEmpty() && some.heapBytes() < store.bytesInMemory() / 2);
        return some;
    }

    private void merge(GroupKey key, HeldGroups into, int group) {
        long before = into.shared().heapBytes();
        for (Cursor cursor = take(key); cursor != null; cursor = next(cursor, key)) {
            into.take(group, cursor.block, cursor.group);
            for (Piece piece : cursor.block.pieces(cursor.group)) {
                into.merge(group, new HeldGroups.Stretch(store.load(piece), 0));
                store.checkRoom(into.shared().heapBytes() - before);
            }
        }
    }

    private List<Piece> mergeOnDisk(GroupKey key) {
        List<List<Piece>> runs = new ArrayList<>();
        for (Cursor cursor = take(key); cursor != null; cursor = next(cursor, key)) {
            List<Piece> pieces = cursor.block.pieces(cursor.group);
            runs.add(pieces.isEmpty() ? store.save(cursor.block.inMemory(cursor.group)) : pieces);
        }
        return PieceMerge.of(runs, store);
    }

    /** The first run that stands at a group; null if none does. */
    private Cursor take(GroupKey key) {
        return !cursors.isEmpty() && cursors.element().key.equals(key) ? cursors.remove() : null;
    }

    /** The same after one that was taken. */
    private Cursor next(Cursor taken, GroupKey key) {
        if (taken.advance()) {
            cursors.add(taken);
        }
        return take(key);
    }

    /** Goes through one run. */
    private final class Cursor {
        private final SpilledBlocks run;
        private final int place;
        private int blocksRead;
        private HeldGroups block = new HeldGroups(what, beside);
        private int group;
        private GroupKey key; // of that group

        Cursor(SpilledBlocks run, int place) {
            this.run = run;
            this.place = place;
        }

        /** Goes to the next group; false at the end. */
        boolean advance() {
            group += ascending ? 1 : -1;
            if (group < 0 || group >= block.size()) {
                if (blocksRead == run.size()) {
                    return false;
                }
                block = read(run.block(ascending ? blocksRead : run.size() - 1 - blocksRead));
                blocksRead++;
                group = ascending ? 0 : block.size() - 1;
            }
            key = block.numbers().key(group);
            return true;
        }

        private HeldGroups read(ByteReader in) {
            HeldGroups groups = block.withoutGroups();
            while (in.remaining() > 0) {
                int next = groups.numbers().of(new GroupKey(what.tags(), in.readBlock()));
                store.read(in, groups, next);
            }
            return groups;
        }
    }
}
