package io.annealdb.points.line;

import io.annealdb.points.Shape;
import java.util.LinkedHashMap;
import java.util.Map;

/** The sets of fields that a body's lines have shown so far, and the shapes they lead to. */
final class FieldSets {
    private final KnownFieldNames known;
    private final Map<Shape, Integer> shapes = new LinkedHashMap<>(); // with their indexes
    private FieldSet[] slots = new FieldSet[32]; // by hash; null is free, as half of them are
    private int count;

    FieldSets(KnownFieldNames known) {
        this.known = known;
    }

    Shape[] shapes() {
        return shapes.keySet().toArray(new Shape[shapes.size()]);
    }

    /** The set of a line's fields, in its order; null if none of them is stored. */
    FieldSet find(LineFields line) {
        long hash = line.hashAll();
        FieldSet met = slots[slotOf(hash)];
        if (met != null && met.arrange(line)) {
            return met;
        }
        FieldNames earlier = known.get(hash);
        if (earlier != null) {
            FieldSet set = setOf(earlier, hash);
            if (set.arrange(line)) {
                return enter(set);
            }
        }
        FieldNames names = FieldNames.of(line);
        if (names == null) {
            return null;
        }
        if (!names.repeatsName()) {
            known.put(hash, names);
        }
        return enter(setOf(names, hash));
    }

    private FieldSet setOf(FieldNames names, long hash) {
        return new FieldSet(names, hash, shapes.getOrDefault(names.shape(), shapes.size()));
    }

    private FieldSet enter(FieldSet set) {
        shapes.put(set.names().shape(), set.shapeIndex());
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
