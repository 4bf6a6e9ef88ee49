package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Majority;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The lanes of a scan. Measurements with the same fields share theirs. Most scans read one
 * measurement, or many that are alike: then no series need be asked for its measurement.
 */
final class LanesByMeasurement {
    /** By their fields, which a shard interns. */
    private final Map<Map<String, Set<FieldType>>, ScanLanes> distinct = new IdentityHashMap<>(2);

    /** Those that differ from {@link #common}. */
    private final Map<String, ScanLanes> exceptions = new HashMap<>();

    private final ScanLanes common;
    private final boolean ofOne;

    /** Of some measurements. */
    static LanesByMeasurement of(
            ShardView.Scan scan,
            Set<String> measurements,
            Function<String, Map<String, Set<FieldType>>> fields) {
        Map<String, Set<FieldType>> first =
                measurements.isEmpty() ? Map.of() : fields.apply(measurements.iterator().next());
        return new LanesByMeasurement(scan, first, measurements, fields, measurements.size() == 1);
    }

    /** Of any measurement of a shard. */
    static LanesByMeasurement of(
            ShardView.Scan scan,
            Majority<Map<String, Set<FieldType>>> most,
            Function<String, Map<String, Set<FieldType>>> fields) {
        return new LanesByMeasurement(scan, most.value(), most.exceptions(), fields, false);
    }

    private LanesByMeasurement(
            ShardView.Scan scan,
            Map<String, Set<FieldType>> commonFields,
            Collection<String> others,
            Function<String, Map<String, Set<FieldType>>> fields,
            boolean ofOne) {
        Function<Map<String, Set<FieldType>>, ScanLanes> make = types -> ScanLanes.of(scan, types);
        this.ofOne = ofOne;
        this.common = distinct.computeIfAbsent(commonFields, make);
        for (String name : others) {
            ScanLanes lanes = distinct.computeIfAbsent(fields.apply(name), make);
            if (lanes != common) {
                exceptions.put(name, lanes);
            }
        }
    }

    /** Whether the scan is known to read one measurement. */
    boolean isOfOne() {
        return ofOne;
    }

    /** Those of a series that the scan reads. */
    ScanLanes of(SeriesKey series) {
        return exceptions.isEmpty()
                ? common
                : exceptions.getOrDefault(series.measurement(), common);
    }

    /** Whether the rows that all of them give are always copies. */
    boolean copy() {
        return Iterables.all(distinct.values(), ScanLanes::copy);
    }
}
