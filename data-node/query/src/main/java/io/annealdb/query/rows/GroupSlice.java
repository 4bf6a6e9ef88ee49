package io.annealdb.query.rows;

import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.partial.DistinctTexts;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The groups that SLIMIT and SOFFSET pick out of more than memory has room for: of each measurement
 * the first and the last, found by sorting all on disk. Immutable.
 */
final class GroupSlice implements Predicate<GroupKey> {
    /** An entry of the map, without its texts. */
    private static final int RANGE_BYTES = 80;

    /** From the first group to the last, both as {@link GroupKey#pickingBytes}. */
    private final NavigableMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compareUnsigned);

    /**
     * @param sorted the {@link GroupKey#pickingBytes} of all groups
     * @param context counts what the slice takes
     */
    GroupSlice(Iterator<DistinctTexts.Counted> sorted, SeriesLimits limits, QueryContext context) {
        GroupKey measurement = null;
        byte[] first = null;
        long rank = 0;
        while (sorted.hasNext()) {
            byte[] group = sorted.next().text();
            GroupKey itsMeasurement = GroupKey.atStartOf(group, List.of());
            rank = itsMeasurement.equals(measurement) ? rank + 1 : 0;
            measurement = itsMeasurement;
            if (rank == limits.start()) {
                first = group;
                context.hold(RANGE_BYTES + 2L * group.length);
            }
            if (rank >= limits.start() && rank < limits.end()) {
                ranges.put(first, group);
            }
        }
    }

    @Override
    public boolean test(GroupKey group) {
        byte[] text = group.pickingBytes();
        Map.Entry<byte[], byte[]> range = ranges.floorEntry(text);
        return range != null && Arrays.compareUnsigned(text, range.getValue()) <= 0;
    }
}
