package io.annealdb.points;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Lists;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/**
 * Which fields a row has: names with their types, sorted by name, then type. Rows of one shape lie
 * beside each other in a log record and in a block, so that no value needs a mark "absent".
 */
public final class Shape {
    /** A field of a shape. */
    public record Column(String name, FieldType type) implements Comparable<Column> {
        @Override
        public int compareTo(Column other) {
            int byName = name.compareTo(other.name);
            return byName != 0 ? byName : type.compareTo(other.type);
        }

        /** The equal one that the whole process shares, for a column that is kept for long. */
        public Column shared() {
            return SHARED.intern(this);
        }

        /** Written out: a record's own goes through method handles, slow until fully compiled. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Column column
                    && type == column.type
                    && name.equals(column.name);
        }

        /** The same in every process, as no enum's is. */
        @Override
        public int hashCode() {
            return 31 * name.hashCode() + type.ordinal();
        }
    }

    /** Files and caches of all weeks have much the same fields. */
    private static final Interner<Column> SHARED = Interners.newWeakInterner();

    /** Unlike those of several columns, these are no more than the fields. */
    private static final Interner<Shape> SINGLES = Interners.newWeakInterner();

    /** With its array, without the columns. */
    private static final int HEAP_BYTES = 40;

    private final Column[] columns;
    private final boolean hasStrings;
    private int hash; // 0 until it is asked for

    public Shape(List<Column> columns) {
        this(columns.toArray(new Column[0]));
    }

    private Shape(Column[] columns) {
        this.columns = columns;
        if (columns.length == 0) {
            throw new IllegalArgumentException("a shape needs at least one field");
        }
        boolean strings = false;
        for (int i = 0; i < columns.length; i++) {
            if (i > 0 && columns[i - 1].compareTo(columns[i]) >= 0) {
                throw new IllegalArgumentException("fields not sorted: " + columns());
            }
            strings |= columns[i].type == FieldType.STRING;
        }
        this.hasStrings = strings;
    }

    /** Takes over the array, which may not be changed any more. */
    public static Shape of(Column... columns) {
        return new Shape(columns);
    }

    /**
     * The same out of columns that other shapes have, for shapes that are kept in large numbers.
     *
     * @param known each under itself; gets those that are new, shared with the whole process
     */
    public Shape sharing(Map<Column, Column> known) {
        Column[] same = new Column[columns.length];
        for (int i = 0; i < same.length; i++) {
            same[i] = known.computeIfAbsent(columns[i], Column::shared);
        }
        Shape shared = new Shape(same);
        return size() == 1 ? SINGLES.intern(shared) : shared;
    }

    /** An unmodifiable view. */
    public List<Column> columns() {
        return new Columns();
    }

    private final class Columns extends AbstractList<Column> implements RandomAccess {
        @Override
        public Column get(int index) {
            return columns[index];
        }

        @Override
        public int size() {
            return columns.length;
        }
    }

    public Column column(int column) {
        return columns[column];
    }

    /** Without its columns, which shapes share. */
    public long heapBytes() {
        return HEAP_BYTES + (long) Integer.BYTES * columns.length;
    }

    public boolean hasStrings() {
        return hasStrings;
    }

    public int size() {
        return columns.length;
    }

    /** Where it has a column; negative if it has no such. */
    public int indexOf(Column column) {
        return Arrays.binarySearch(columns, column);
    }

    /** Whether it has a column of that name, of whatever type. */
    public boolean hasField(String name) {
        return Collections.binarySearch(Lists.transform(columns(), Column::name), name) >= 0;
    }

    public String name(int column) {
        return columns[column].name;
    }

    public FieldType type(int column) {
        return columns[column].type;
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || other instanceof Shape shape && Arrays.equals(columns, shape.columns);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = Arrays.hashCode(columns);
            hash = known;
        }
        return known;
    }

    @Override
    public String toString() {
        return "Shape[columns=" + columns() + "]";
    }
}
