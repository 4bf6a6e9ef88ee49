package io.annealdb.points.line;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.Shape;
import java.util.Arrays;

/**
 * The fields of one body, each by itself. It finds the shape of a line whose set of fields may
 * never come again, as with sensors that report what has changed, and makes no object for a field
 * that the body has had. For one thread.
 */
final class BodyColumns {
    private static final class Entry implements Comparable<Entry> {
        private final FieldName name;
        private final Shape.Column column;
        private final boolean isTime;

        /** Its offset among the fields of the last line that had it. */
        private int field;

        Entry(LineFields line, int field) {
            name = new FieldName(line.rawName(field), line.type(field), FieldName.NO_COLUMN);
            column = new Shape.Column(line.name(field), line.type(field));
            isTime = column.name().equals(FieldNames.TIME);
        }

        @Override
        public int compareTo(Entry other) {
            return column.name().compareTo(other.column.name());
        }
    }

    private final AppendOnlyTable<Entry> entries = new AppendOnlyTable<>();
    private final Placement placement = new Placement(null, 0);
    private Entry[] sorted = {};

    /**
     * The placement of a line, without the index of its shape; valid until the next call.
     *
     * @param line hashed
     * @return null if one of its fields is not stored
     */
    Placement place(LineFields line) {
        int size = line.size();
        if (sorted.length < size) {
            sorted = new Entry[2 * size];
            placement.columns = new int[sorted.length];
        }
        for (int field = 0; field < size; field++) {
            sorted[field] = entryOf(line, field);
            sorted[field].field = field;
        }
        Arrays.sort(sorted, 0, size);
        Shape.Column[] columns = new Shape.Column[size];
        for (int column = 0; column < size; column++) {
            Entry entry = sorted[column];
            if (entry.isTime
                    || column > 0 && entry.column.name().equals(columns[column - 1].name())) {
                return null;
            }
            columns[column] = entry.column;
            placement.columns[entry.field] = column;
        }
        placement.size = size;
        placement.shape = Shape.of(columns);
        return placement;
    }

    private Entry entryOf(LineFields line, int field) {
        int hash = Long.hashCode(line.hash(field));
        Entry known = entries.first(hash);
        if (known != null && line.is(field, known.name)) {
            return known;
        }
        Entry made = new Entry(line, field);
        if (known == null) {
            entries.add(hash, made);
        }
        return made;
    }
}
