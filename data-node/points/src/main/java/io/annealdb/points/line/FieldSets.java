package io.annealdb.points.line;

import io.annealdb.points.Shape;
import java.util.LinkedHashMap;
import java.util.Map;

/** The sets of fields that a body's lines have shown so far, and the shapes they lead to. */
final class FieldSets {
    /**
     * Of the sets that a body makes at their first line. Any other has to come twice, since a set
     * costs several times as much as a line without one.
     */
    private static final int EAGER_FIELDS_MAX = 1_024;

    private final KnownFieldNames known;
    private final Map<Shape, Integer> shapes = new LinkedHashMap<>(); // with their indexes
    private FieldSet[] slots = new FieldSet[32]; // by hash; null is free, as half of them are
    private int count;
    private int newFields; // of the sets that were made
    private BodyColumns columns; // null until it is needed

    FieldSets(KnownFieldNames known) {
        this.known = known;
    }

    Shape[] shapes() {
        return shapes.keySet().toArray(new Shape[shapes.size()]);
    }

    /** Valid until the next call; null if none of the line's fields is stored. */
    Placement place(LineFields line) {
        long hash = line.hashAll();
        FieldSet set = find(line, hash);
        if (set == null && newFields >= EAGER_FIELDS_MAX) {
            columns = columns == null ? new BodyColumns() : columns;
            Placement once = columns.place(line);
            if (once != null && shapes.putIfAbsent(once.shape, shapes.size()) == null) {
                once.shapeIndex = shapes.size() - 1;
                return once;
            }
        }
        set = set == null ? make(line, hash) : set;
        return set == null ? null : set.placement();
    }

    /** The set of a line's fields, in its order; null if it is not known. */
    private FieldSet find(LineFields line, long hash) {
        FieldSet met = slots[slotOf(hash)];
        if (met != null && met.arrange(line)) {
            return met;
        }
        FieldNames earlier = known.get(hash);
        if (earlier == null) {
            return null;
        }
        FieldSet set = setOf(earlier, hash);
        return set.arrange(line) ? enter(set) : null;
    }

    /** Null if none of the fields is stored. */
    private FieldSet make(LineFields line, long hash) {
        FieldNames names = FieldNames.of(line);
        if (names == null) {
            return null;
        }
        newFields += names.size();
        if (!names.repeatsName()) {
            known.put(hash, names);
        }
        return enter(setOf(names, hash));
    }

    private FieldSet setOf(FieldNames names, long hash) {
        return new FieldSet(names, hash, shapes.getOrDefault(names.shape(), shapes.size()));
    }

    private FieldSet enter(FieldSet set) {
        shapes.put(set.names().shape(), set.placement().shapeIndex);
        if (2 * ++count > slots.length) {
            grow();
        }
        slots[slotOf(set.hash())] = set;
        return set;
    }

    private void grow() {
        FieldSet[] old = slots;
        slots = new FieldSet[2 * old.length];
        for (FieldSet set : old) {
            if (set != null) {
                slots[slotOf(set.hash())] = set;
            }
        }
    }

    private int slotOf(long hash) {
        int slot = (int) hash & slots.length - 1;
        while (slots[slot] != null && slots[slot].hash() != hash) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }
}
