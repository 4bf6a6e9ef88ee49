package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import io.annealdb.points.digest.ItemHash;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The hashes of fields as digests take them, each computed once. For one thread. */
final class FieldHashes {
    private final ItemHash hash;
    private final Map<Shape.Column, Long> known = new HashMap<>();
    private Shape.Column[] lastLanes;
    private long[] lastHashes;

    FieldHashes(ItemHash hash) {
        this.hash = hash;
    }

    /** By lane; not to be changed. */
    long[] of(Shape.Column[] lanes) {
        if (lanes != lastLanes) {
            lastLanes = lanes;
            lastHashes = Arrays.stream(lanes).mapToLong(this::of).toArray();
        }
        return lastHashes;
    }

    private long of(Shape.Column column) {
        return known.computeIfAbsent(column, field -> hash.field(field.name(), field.type()));
    }
}
