package io.annealdb.storage.block;

import java.util.Arrays;

/** Some lanes of a piece, ascending. It costs by their number, not by that of all lanes. */
final class LaneSet {
    private int[] lanes;
    private int size;

    LaneSet() {
        this(new int[1], 0);
    }

    private LaneSet(int[] lanes, int size) {
        this.lanes = lanes;
        this.size = size;
    }

    /** Above those that it has; not while it is a key of a map. */
    void add(int lane) {
        if (size == lanes.length) {
            lanes = Arrays.copyOf(lanes, 2 * size + 1);
        }
        lanes[size++] = lane;
    }

    void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    int get(int index) {
        return lanes[index];
    }

    LaneSet copy() {
        return new LaneSet(Arrays.copyOf(lanes, size), size);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LaneSet set
                && Arrays.equals(lanes, 0, size, set.lanes, 0, set.size);
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int i = 0; i < size; i++) {
            hash = (hash + lanes[i] + 1) * 0x9E3779B1;
        }
        return hash;
    }
}
