package io.annealdb.query.exec;

import com.google.common.collect.Lists;
import io.annealdb.query.exec.BucketStore.Piece;
import io.annealdb.query.partial.PickedRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Some groups of a statement, numbered from 0, and what their rows have come to: in memory, but for
 * large ones that were read from a run.
 */
final class HeldGroups {
    private static final int PIECE_BYTES = 56;

    /** Some buckets of a group: those that have its number in these states. */
    record Stretch(GroupStates states, int group) {}

    private final GroupNumbers numbers;
    private final GroupStates states;
    private Map<Integer, List<Piece>> onDisk = Map.of();
    private BucketStore store; // of those; null while there are none
    private long pieceCount;

    HeldGroups(Aggregation what, PickedRow beside) {
        this(new GroupNumbers(), new GroupStates(what, beside));
    }

    private HeldGroups(GroupNumbers numbers, GroupStates states) {
        this.numbers = numbers;
        this.states = states;
    }

    GroupNumbers numbers() {
        return numbers;
    }

    GroupStates states() {
        return states;
    }

    int size() {
        return numbers.size();
    }

    /** What they take, about. */
    long heapBytes() {
        return numbers.heapBytes() + states.heapBytes() + PIECE_BYTES * pieceCount;
    }

    /** Notes where the buckets of a group lie, of which none is in memory. */
    void leaveOnDisk(int group, List<Piece> pieces, BucketStore where) {
        if (store == null) {
            store = where;
            onDisk = new HashMap<>();
        }
        onDisk.put(group, pieces);
        pieceCount += pieces.size();
    }

    /** None if the group is in memory. */
    List<Piece> pieces(int group) {
        return store == null ? List.of() : onDisk.getOrDefault(group, List.of());
    }

    /**
     * All buckets of a group, in the order of the answer; each stretch is read when it is asked
     * for.
     */
    List<Stretch> stretches(int group) {
        List<Piece> pieces = pieces(group);
        return pieces.isEmpty()
                ? List.of(new Stretch(states, group))
                : Lists.transform(pieces, piece -> new Stretch(store.shared(piece), 0));
    }

    /** The same groups, of which no row has come in. */
    HeldGroups withoutRows(Aggregation what, PickedRow beside) {
        return new HeldGroups(numbers, new GroupStates(what, beside));
    }
}
