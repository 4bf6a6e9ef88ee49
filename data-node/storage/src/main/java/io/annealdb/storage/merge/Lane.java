package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** What a merge keeps apart: columns, each a field with one type, in the order of a shape. */
public final class Lane {
    private Lane() {}

    /** The columns of all shapes, sorted, each once. */
    public static Shape.Column[] union(Collection<Shape> shapes) {
        Set<Shape.Column> all = new HashSet<>();
        for (Shape shape : shapes) {
            all.addAll(shape.columns());
        }
        Shape.Column[] lanes = all.toArray(Shape.Column[]::new);
        Arrays.sort(lanes);
        return lanes;
    }
}
