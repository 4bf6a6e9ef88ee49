package io.annealdb.points.line;

import io.annealdb.points.Shape;

/** Where the values of a line stand in its row. Changed from line to line; for one thread. */
final class Placement {
    /** What has exactly these fields, as a guess for the next line; null if there is no such. */
    final FieldSet set;

    Shape shape;

    /** Among the shapes of the body. */
    int shapeIndex;

    /** By field of the line: its column in the shape, or {@link FieldName#NO_COLUMN}. */
    int[] columns;

    /** How many fields the line has. */
    int size;

    Placement(FieldSet set, int size) {
        this.set = set;
        this.size = size;
        this.columns = new int[size];
    }

    /** Copies values from the order of the line into the shape's, from an offset on. */
    void place(long[] bits, long[] values, int offset) {
        for (int field = 0; field < size; field++) {
            if (columns[field] != FieldName.NO_COLUMN) {
                values[offset + columns[field]] = bits[field];
            }
        }
    }
}
