package io.annealdb.points.line;

import io.annealdb.points.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fields that lines have together, in whatever order, and the shape that they lead to: Telegraf
 * writes them in another order in each line. Immutable.
 */
final class FieldNames {
    /** The name of a row's time: no field is stored under it, and no tag. */
    static final String TIME = "time";

    /** Heap of a field beside its name's bytes, and of a set beside its fields; about. */
    private static final int OVERHEAD_BYTES = 200;

    private final FieldName[] names;
    private final int[] slots; // by hash: index + 1; 0 is free, as half of them are
    private final Shape shape;
    private final int longestName;
    private final long heapBytes;
    private final boolean repeatsName;

    private FieldNames(LineFields line, int[] columns, Shape shape, boolean repeatsName) {
        this.shape = shape;
        this.repeatsName = repeatsName;
        this.names = new FieldName[line.size()];
        this.slots = new int[4 * Integer.highestOneBit(names.length)];
        int longest = 0;
        long bytes = OVERHEAD_BYTES;
        for (int field = 0; field < names.length; field++) {
            names[field] = new FieldName(line.rawName(field), line.type(field), columns[field]);
            longest = Math.max(longest, names[field].length());
            bytes += OVERHEAD_BYTES + 3L * names[field].length();
            slots[slotOf(line, field)] = field + 1;
        }
        this.longestName = longest;
        this.heapBytes = bytes;
    }

    /**
     * @param line hashed
     * @return null if none of its fields is stored
     */
    static FieldNames of(LineFields line) {
        SortedMap<String, Integer> lastOf = new TreeMap<>();
        for (int field = 0; field < line.size(); field++) {
            lastOf.put(line.name(field), field);
        }
        boolean repeatsName = lastOf.size() < line.size();
        lastOf.remove(TIME);
        if (lastOf.isEmpty()) {
            return null;
        }
        List<Shape.Column> stored = new ArrayList<>();
        int[] columns = new int[line.size()];
        Arrays.fill(columns, FieldName.NO_COLUMN);
        lastOf.forEach((name, field) -> {
            columns[field] = stored.size();
            stored.add(new Shape.Column(name, line.type(field)));
        });
        return new FieldNames(line, columns, new Shape(stored), repeatsName);
    }

    /** Of a field of a hashed line; negative if it is none of these. */
    int indexOf(LineFields line, int field) {
        return slots[slotOf(line, field)] - 1;
    }

    private int slotOf(LineFields line, int field) {
        int slot = (int) line.hash(field) & slots.length - 1;
        while (slots[slot] != 0 && !line.is(field, names[slots[slot] - 1])) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    /** In the order of the line that these were made of. */
    FieldName get(int index) {
        return names[index];
    }

    int size() {
        return names.length;
    }

    /** Then the later field counts, so that these hold in their first order alone. */
    boolean repeatsName() {
        return repeatsName;
    }

    Shape shape() {
        return shape;
    }

    /** In bytes, with its '='. */
    int longestName() {
        return longestName;
    }

    long heapBytes() {
        return heapBytes;
    }
}
