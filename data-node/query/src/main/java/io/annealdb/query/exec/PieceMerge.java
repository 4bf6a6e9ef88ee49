package io.annealdb.query.exec;

import io.annealdb.query.exec.BucketStore.Piece;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Merges what several runs have of a group that memory has no room for, bucket by bucket, from disk
 * to disk. It holds one piece of each at most. A piece whose time no other run has is not read.
 */
final class PieceMerge {
    private final BucketStore store;
    private final List<Source> sources = new ArrayList<>();
    private final List<Piece> merged = new ArrayList<>();
    private GroupStates held;

    private PieceMerge(BucketStore store) {
        this.store = store;
        this.held = store.empty();
    }

    /**
     * @param runs the pieces of each; the states of a bucket are merged in this order
     */
    static List<Piece> of(List<List<Piece>> runs, BucketStore store) {
        PieceMerge merge = new PieceMerge(store);
        runs.forEach(pieces -> merge.sources.add(merge.new Source(pieces)));
        for (merge.dropEnded(); !merge.sources.isEmpty(); merge.dropEnded()) {
            merge.step();
        }
        merge.flush();
        return merge.merged;
    }

    private void dropEnded() {
        sources.removeIf(source -> source.pieces.isEmpty());
    }

    /** Goes on to where the first of the current pieces ends. */
    private void step() {
        Source first = sources.stream().min(Comparator.comparingLong(Source::end)).orElseThrow();
        long end = first.end();
        if (first.states == null
                && sources.stream().allMatch(other -> other == first || other.next() > end)) {
            flush();
            merged.add(first.pieces.remove());
            return;
        }
        long before = held.heapBytes();
        for (Source source : sources) {
            source.mergeUpTo(end);
            store.checkRoom(held.heapBytes() - before);
        }
        if (held.heapBytes() >= store.pieceBytes()) {
            flush();
        }
    }

    private void flush() {
        if (held.hasRows(0)) {
            merged.addAll(store.save(new HeldGroups.Stretch(held, 0)));
            held = store.empty();
        }
    }

    /** Ascends in the order of the answer. */
    private long rank(long time) {
        return store.isAscending() ? time : ~time;
    }

    /** What is left of one run. */
    private final class Source {
        private final Deque<Piece> pieces;
        private GroupStates states; // of the first piece, while a part of it is merged; else null
        private int[] slots;
        private int at;

        Source(List<Piece> pieces) {
            this.pieces = new ArrayDeque<>(pieces);
        }

        /** The rank of its next bucket. */
        long next() {
            return rank(states == null ? pieces.element().first() : states.start(slots[at]));
        }

        /** That of the last bucket of its first piece. */
        long end() {
            return rank(pieces.element().last());
        }

        void mergeUpTo(long rank) {
            if (next() > rank) {
                return;
            }
            if (states == null) {
                states = store.load(pieces.element());
                slots = states.inOrder(0);
                at = 0;
            }
            int from = at;
            while (at < slots.length && next() <= rank) {
                at++;
            }
            held.merge(0, states, Arrays.copyOfRange(slots, from, at));
            if (at == slots.length) {
                states = null;
                pieces.remove();
            }
        }
    }
}
