package io.annealdb.query.exec;

import com.google.common.primitives.Ints;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.plan.ColumnRef;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Turns the columns of a scan into the columns that are wanted, each in the type it is wanted in:
 * numbers are cast, values of other types are left out. One of stored fields is for any thread.
 */
public final class ColumnReader {
    /**
     * A field, and the type to read it as.
     *
     * @param asStored whether values of all types are wanted, each as it is
     */
    public record Wanted(String name, FieldType type, boolean asStored) {
        public Wanted(String name, FieldType type) {
            this(name, type, false);
        }

        public static Wanted of(ColumnRef column) {
            return new Wanted(column.name(), column.type(), column.asStored());
        }

        /** Whether values of a type can be read so; null stands for a field that is not there. */
        public boolean canBe(FieldType stored) {
            return stored != null
                    && (asStored
                            || stored == type
                            || type != null && type.numeric() && stored.numeric());
        }
    }

    private final List<Wanted> wanted;
    private final List<String> scanned;
    private final int[] places; // in the scan, one a column wanted; -1 for none
    private final Column[] allMissing;
    private final UnaryOperator<SeriesColumns> projection;
    private volatile int[][] madeOf; // null until a summary is read

    /**
     * @param readable whether the measurement may have values in the type wanted. What has none is
     *     not asked for: a scan would count its rows to its limit
     */
    public ColumnReader(List<Wanted> wanted, Predicate<Wanted> readable) {
        this(wanted, Each.map(Each.filter(wanted, readable), Wanted::name));
    }

    /**
     * @param fields of the scan, in its order; a name that comes again does not count
     */
    ColumnReader(List<Wanted> wanted, List<String> fields) {
        this.wanted = List.copyOf(wanted);
        Map<String, Integer> placeOf = new LinkedHashMap<>();
        fields.forEach(name -> placeOf.putIfAbsent(name, placeOf.size()));
        this.scanned = List.copyOf(placeOf.keySet());
        this.places = Each.toInts(wanted, w -> placeOf.getOrDefault(w.name(), -1));
        this.allMissing = new Column[places.length];
        Arrays.fill(allMissing, Column.MISSING);
        this.projection = UnaryOperator.identity();
    }

    private ColumnReader(
            ColumnReader of, List<String> scanned, UnaryOperator<SeriesColumns> projection) {
        this.wanted = of.wanted;
        this.places = of.places;
        this.allMissing = of.allMissing;
        this.scanned = scanned;
        this.projection = projection;
    }

    /** The same where its fields are computed from a scan of others; it reads no summaries. */
    ColumnReader after(List<String> stored, UnaryOperator<SeriesColumns> compute) {
        return new ColumnReader(this, stored, compute);
    }

    List<Wanted> wanted() {
        return wanted;
    }

    /** The fields to scan. */
    public List<String> scanned() {
        return scanned;
    }

    /** For a scan of all fields wanted. */
    public ColumnReader(List<Wanted> wanted) {
        this(wanted, column -> true);
    }

    /** Of a column that is wanted, among the fields of the scan; -1 if it is not scanned. */
    int offsetOf(int column) {
        return places[column];
    }

    /** The columns wanted that are made of a field of the scan, ascending; not to be changed. */
    int[] madeOf(int field) {
        if (madeOf == null) {
            int[][] all = new int[scanned.size()][0];
            for (int number = 0; number < places.length; number++) {
                if (places[number] >= 0) {
                    all[places[number]] = Ints.concat(all[places[number]], new int[] {number});
                }
            }
            madeOf = all;
        }
        return madeOf[field];
    }

    public SeriesColumns read(SeriesColumns run) {
        SeriesColumns scan = projection.apply(run);
        Column[] stored = scan.columns();
        Column[] columns = allMissing.clone();
        for (int i = 0; i < columns.length; i++) {
            if (places[i] >= 0 && stored[places[i]] != Column.MISSING) {
                columns[i] = cast(stored[places[i]], wanted.get(i), scan.size());
            }
        }
        return new SeriesColumns(scan.series(), scan.times(), columns);
    }

    private static Column cast(Column column, Wanted wanted, int rows) {
        FieldType type = wanted.type();
        if (column.type() == null || column.type() == type || wanted.asStored()) {
            return column;
        }
        if (type == null || !column.type().numeric() || !type.numeric()) {
            return Column.MISSING;
        }
        boolean toFloat = type == FieldType.FLOAT;
        boolean fromFloat = column.type() == FieldType.FLOAT;
        if (!toFloat && !fromFloat) {
            return new Column(type, column.bits(), column.present(), null);
        }
        long[] bits = new long[rows];
        for (int row = 0; row < rows; row++) {
            long from = column.bits()[row];
            bits[row] =
                    toFloat
                            ? Double.doubleToRawLongBits((double) from)
                            : (long) Double.longBitsToDouble(from);
        }
        return new Column(type, bits, column.present(), null);
    }
}
