package io.annealdb.storage.shard.state;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The types that each field of each measurement has in a shard. As in InfluxDB, they outlast a
 * DELETE, but not DROP MEASUREMENT. Guarded by the shard's lock.
 */
public final class FieldTypes {
    private static final long LOOKUPS_A_FIELD = 16;

    private final FieldInterner interner;

    /** The sets of types never change. */
    private SnapshotMap<Map<String, Set<FieldType>>> measurements = new SnapshotMap<>();

    /** Measurements whose fields are in a map of their own; those of the others are interned. */
    private Set<String> changed = new HashSet<>();

    /** Until these are interned, which makes lookups cheap; so many pay for copying them. */
    private long lookupsToInterning;

    /** When each measurement was dropped last: what was written before has no say any more. */
    private final Map<String, Stamp> dropped = new HashMap<>();

    /** What was added since a renewal began; null if none is under way. */
    private FieldTypes since;

    /**
     * What the measurement that came last began with, and the same as its fields; null at first.
     */
    private List<Shape.Column> lastColumns;

    private Map<String, Set<FieldType>> lastFields;

    public FieldTypes(FieldInterner interner) {
        this.interner = interner;
    }

    /** A rewriting of all files begins, which may leave out all values of some type. */
    public void beginRenewal() {
        since = new FieldTypes(interner);
    }

    /** The rewriting has ended: left are the types of its files, and what was added meanwhile. */
    public void renew(List<ShardFile> files) {
        FieldTypes added = since;
        since = null;
        measurements = new SnapshotMap<>();
        changed.clear();
        files.forEach(this::addAll);
        added.measurements.forEach((measurement, fields) ->
                fields.forEach((field, types) ->
                        types.forEach(
                                type -> add(measurement, List.of(new Shape.Column(field, type))))));
    }

    /**
     * Takes note of a delete. Types that are known already stay: {@link #forget}.
     *
     * @return the measurement that it drops, if it is of that kind
     */
    public Optional<String> take(Delete delete) {
        boolean ever = delete.minTime() == Long.MIN_VALUE && delete.maxTime() == Long.MAX_VALUE;
        if (ever && delete.series() instanceof SeriesPredicate.MeasurementIs drop) {
            dropped.merge(drop.name(), delete.stamp(), (a, b) -> a.compareTo(b) > 0 ? a : b);
            return Optional.of(drop.name());
        }
        return Optional.empty();
    }

    /** Whether rows may have come whose types do not count, since they were dropped. */
    public boolean anyDropped() {
        return !dropped.isEmpty();
    }

    /** Whether the measurement has any field. */
    public boolean has(String measurement) {
        return measurements.get(measurement) != null;
    }

    /**
     * Leaves a measurement that was dropped only the types of what was written after that.
     *
     * @param files of the shard; one with anything later counts as a whole, as when the shard opens
     * @param cached columns of the later values that are in no file yet
     */
    public void forget(String measurement, List<ShardFile> files, Collection<Shape.Column> cached) {
        forget(measurement);
        for (ShardFile file : files) {
            if (!isDropped(measurement, file.file().summary().maxStamp())) {
                file.file()
                        .forEachShape((name, shape) ->
                                add(name, name.equals(measurement) ? shape.columns() : List.of()));
            }
        }
        add(measurement, cached);
    }

    private void forget(String measurement) {
        measurements.remove(measurement);
        changed.remove(measurement);
        if (since != null) {
            since.forget(measurement);
        }
    }

    public void addAll(ShardFile file) {
        Stamp last = file.file().summary().maxStamp();
        file.file()
                .forEachShape((measurement, shape) -> {
                    if (!isDropped(measurement, last)) {
                        add(measurement, shape.columns());
                    }
                });
        intern();
    }

    private boolean isDropped(String measurement, Stamp last) {
        Stamp drop = dropped.get(measurement);
        return drop != null && last.compareTo(drop) < 0;
    }

    private void add(String measurement, Collection<Shape.Column> columns) {
        if (since != null) {
            since.add(measurement, columns);
        }
        if (!columns.isEmpty() && !has(measurement)) {
            measurements.put(interner.measurement(measurement), firstFields(columns));
            return;
        }
        Map<String, Set<FieldType>> fields = fields(measurement);
        for (Shape.Column column : columns) {
            Set<FieldType> types = fields.get(column.name());
            if (types == null || !types.contains(column.type())) {
                fields = changing(measurement);
                fields.put(column.shared().name(), with(types, column.type()));
                lookupsToInterning = Math.max(lookupsToInterning, LOOKUPS_A_FIELD * fields.size());
            }
        }
        lookupsToInterning -= columns.size();
    }

    /** Shared at once: where each series is a measurement, as Graphite's are, most are alike. */
    private Map<String, Set<FieldType>> firstFields(Collection<Shape.Column> columns) {
        if (!columns.equals(lastColumns)) {
            Map<String, Set<FieldType>> fields = new TreeMap<>();
            columns.forEach(column ->
                    fields.put(
                            column.shared().name(),
                            with(fields.get(column.name()), column.type())));
            lastColumns = List.copyOf(columns);
            lastFields = interner.fields(fields);
        }
        return lastFields;
    }

    /**
     * @param types null for none
     */
    private static Set<FieldType> with(Set<FieldType> types, FieldType type) {
        return type.and(types == null ? Set.of() : types);
    }

    private Map<String, Set<FieldType>> fields(String measurement) {
        return Objects.requireNonNullElse(measurements.get(measurement), Map.of());
    }

    /** The fields of a measurement, in a map that may be changed. */
    private Map<String, Set<FieldType>> changing(String measurement) {
        if (!changed.contains(measurement)) {
            String name = interner.measurement(measurement);
            changed.add(name);
            measurements.put(name, new TreeMap<>(fields(name)));
        }
        return measurements.get(measurement);
    }

    private void intern() {
        changed.forEach(name -> measurements.put(name, interner.fields(measurements.get(name))));
        changed = new HashSet<>();
    }

    /** Enters what a batch brings, conflicting or not. */
    public void addAll(Rows rows, BatchMeasurements of) {
        Stamp last = rows.highestStamp();
        for (int row : of.firstRows()) {
            if (!isDropped(of.name(rows, row), last)) {
                add(of.name(rows, row), rows.shape(row).columns());
            }
        }
        if (lookupsToInterning < 0 && !changed.isEmpty()) {
            intern();
        }
    }

    /** Rows that have a field under another type than the shard, or an earlier row, has it. */
    public List<RefusedRow> conflicts(Rows rows, BatchMeasurements of) {
        Map<Long, RefusedRow> byPair = new HashMap<>();
        FieldTypes added = new FieldTypes(interner);
        for (int row : of.firstRows()) {
            String measurement = of.name(rows, row);
            if (hasAll(measurement, rows.shape(row))) {
                continue;
            }
            RefusedRow found = conflict(row, measurement, rows.shape(row), added);
            if (found == null) {
                added.add(measurement, rows.shape(row).columns());
            } else {
                byPair.put(of.pair(rows, row), found);
            }
        }
        List<RefusedRow> conflicts = new ArrayList<>();
        for (int row = 0; row < rows.size() && !byPair.isEmpty(); row++) {
            RefusedRow known = byPair.get(of.pair(rows, row));
            if (known != null) {
                conflicts.add(new RefusedRow(row, known.reason()));
            }
        }
        return conflicts;
    }

    private boolean hasAll(String measurement, Shape shape) {
        Map<String, Set<FieldType>> fields = fields(measurement);
        for (int column = 0; column < shape.size(); column++) {
            if (!fields.getOrDefault(shape.name(column), Set.of()).contains(shape.type(column))) {
                return false;
            }
        }
        return true;
    }

    /** The rows that are not in conflict. */
    public static Rows without(Rows rows, List<RefusedRow> conflicts) {
        if (conflicts.isEmpty()) {
            return rows;
        }
        boolean[] out = new boolean[rows.size()];
        conflicts.forEach(conflict -> out[conflict.row()] = true);
        return rows.where(row -> !out[row]);
    }

    private RefusedRow conflict(int row, String measurement, Shape shape, FieldTypes added) {
        for (Shape.Column column : shape.columns()) {
            Set<FieldType> types = types(measurement, column.name());
            if (types == null) {
                types = added.types(measurement, column.name());
            }
            if (types != null && !types.contains(column.type())) {
                return RefusedRow.ofType(
                        row,
                        column.name(),
                        measurement,
                        column.type().influxName(),
                        types.iterator().next().influxName());
            }
        }
        return null;
    }

    private Set<FieldType> types(String measurement, String field) {
        Map<String, Set<FieldType>> fields = measurements.get(measurement);
        return fields == null ? null : fields.get(field);
    }

    /** The fields of each measurement as they are, for views; not to be changed. */
    public MapSnapshot<Map<String, Set<FieldType>>> snapshot() {
        if (!changed.isEmpty()) {
            intern();
        }
        return measurements.snapshot(Map.of());
    }
}
