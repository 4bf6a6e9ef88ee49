package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterables;
import io.annealdb.points.SeriesKey;
import java.util.Map;
import java.util.Set;

/**
 * The lanes of a scan: most scans read one measurement, so that no series need be asked for its.
 */
final class LanesByMeasurement {
    private final Map<String, ScanLanes> lanes;
    private final ScanLanes only; // null where there are several measurements

    LanesByMeasurement(Map<String, ScanLanes> lanes) {
        this.lanes = lanes;
        this.only = lanes.size() == 1 ? lanes.values().iterator().next() : null;
    }

    Set<String> measurements() {
        return lanes.keySet();
    }

    boolean isOfOne() {
        return only != null;
    }

    /** Those of a series that the scan reads. */
    ScanLanes of(SeriesKey series) {
        return only == null ? lanes.get(series.measurement()) : only;
    }

    /** Whether the rows that all of them give are always copies. */
    boolean copy() {
        return Iterables.all(lanes.values(), ScanLanes::copy);
    }
}
