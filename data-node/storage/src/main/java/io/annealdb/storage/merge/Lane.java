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

    /** For each lane the column of the shape that feeds it, -1 if none does. */
    public static int[] columnsOf(Shape.Column[] lanes, Shape shape) {
        int[] columns = new int[lanes.length];
        int next = 0;
        for (int lane = 0; lane < lanes.length; lane++) {
            // Both are mostly in one order: then the first look finds it.
            boolean there = next < shape.size() && shape.columns().get(next).equals(lanes[lane]);
            int found = there ? next : shape.indexOf(lanes[lane]);
            columns[lane] = Math.max(-1, found);
            next = found < 0 ? next : found + 1;
        }
        return columns;
    }

    /** Whether a shape feeds any of the lanes. */
    public static boolean feeds(int[] columns) {
        for (int column : columns) {
            if (column >= 0) {
                return true;
            }
        }
        return false;
    }
}
