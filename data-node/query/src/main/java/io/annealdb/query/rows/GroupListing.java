package io.annealdb.query.rows;

import com.google.common.primitives.Ints;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.rows.SeriesGroups.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;

/**
 * Goes through the series of some reads and puts them into groups, of which it keeps those that
 * SLIMIT and SOFFSET pick. It counts what it holds. For one listing, by one thread.
 */
final class GroupListing {
    /** An entry of the map, and its lists. */
    private static final int GROUP_BYTES = 300;

    /** Groups beyond those of a slice that are not worth looking for its end. */
    private static final int BEYOND_SLICE = 64;

    /** Series of a group, as they are counted. */
    private static final class Members {
        private final List<SeriesKey> named = new ArrayList<>(1);
        private int size;
    }

    /** A group with what it sorts by: to compare two keys would go through all their tags. */
    private record Ranked(GroupKey key, byte[] text) implements Comparable<Ranked> {
        @Override
        public int compareTo(Ranked other) {
            return Arrays.compareUnsigned(text, other.text);
        }
    }

    private final Map<GroupKey, List<Part>> groups = new HashMap<>();

    /** By measurement that has more groups than a slice reaches: none after this one is picked. */
    private final Map<String, GroupKey> lastPicked = new HashMap<>();

    /** Empty unless the limits count series. */
    private final Set<SeriesKey> seen = new HashSet<>();

    private final List<String> tags;
    private final SeriesLimits limits;
    private final Predicate<GroupKey> wanted;
    private final QueryContext context;
    private final HeldBytes held;
    private long bytes;

    /** Above it the groups are cut to the slice again. */
    private long bytesMax;

    /**
     * @param tags that series are grouped by, sorted
     * @param wanted the groups to list; null for all
     */
    GroupListing(
            List<String> tags,
            SeriesLimits limits,
            Predicate<GroupKey> wanted,
            QueryContext context) {
        this.tags = tags;
        this.limits = limits;
        this.wanted = wanted;
        this.context = context;
        this.held = new HeldBytes(context::hold);
    }

    /**
     * @throws QueryException if there are more series than the limits allow
     */
    Map<GroupKey, List<Part>> list(List<MeasurementRead> reads, OpenShards shards) {
        for (MeasurementRead read : reads) {
            SeriesPages pages = new SeriesPages(read, purpose(read), shards, context);
            for (SeriesSource source : read.sources()) {
                if (!(source instanceof FetchedRows fetched && fetched.isEmpty())) {
                    add(read, source, pages);
                }
            }
        }
        limits.check(seen.size());
        if (limits.slices()) {
            keepSlice(groups, limits.start(), GroupListing::heapBytesOfParts);
        }
        return groups;
    }

    private SeriesPages.Purpose purpose(MeasurementRead read) {
        if (limits.counts()) {
            return SeriesPages.Purpose.LIMITS;
        }
        if (limits.slices()) {
            return SeriesPages.Purpose.SLICE;
        }
        return tags.isEmpty() && read.measurements().size() == 1
                ? SeriesPages.Purpose.ONE_GROUP
                : SeriesPages.Purpose.ROWS;
    }

    private void add(MeasurementRead read, SeriesSource source, SeriesPages pages) {
        Found here = new Found();
        pages.forEach(
                source,
                series -> {
                    here.add(series);
                    if (limits.counts() && seen.add(series)) {
                        bytes += series.heapBytes();
                    }
                    held.are(bytes);
                });
        here.members.forEach((key, all) -> {
            int size = Ints.saturatedCast(all.size + pages.unlisted(source));
            groups.computeIfAbsent(key, k -> new ArrayList<>())
                    .add(new Part(read, source, key, all.named, size));
        });
        if (limits.slices() && bytes > bytesMax) {
            keepSlice(groups, 0, GroupListing::heapBytesOfParts);
            bytesMax = bytes + bytes / 2;
        }
    }

    /** The groups of one source; of very many only those that SLIMIT may pick. */
    private final class Found {
        private final Function<SeriesKey, GroupKey> groupOf = GroupKey.by(tags);
        private final Map<GroupKey, Members> members = new LinkedHashMap<>();
        private int enough = BEYOND_SLICE;

        void add(SeriesKey series) {
            GroupKey key = groupOf.apply(series);
            if (wanted != null && !wanted.test(key)) {
                return;
            }
            GroupKey last = lastPicked.isEmpty() ? null : lastPicked.get(key.measurement());
            // Two names that are not valid UTF-8 may have one text.
            if (last != null
                    && last.sharesMeasurement(key)
                    && GroupKey.PICKING.compare(key, last) > 0) {
                return;
            }
            Members group = members.computeIfAbsent(key, this::none);
            if (group.size++ < SeriesGroups.NAMED_MAX) {
                group.named.add(series);
                bytes += series.heapBytes();
            }
            if (limits.end() < Long.MAX_VALUE && members.size() > enough) {
                keepSlice(members, 0, (of, left) -> heapBytes(of, left.named));
                enough = 2 * members.size() + BEYOND_SLICE;
            }
        }

        private Members none(GroupKey key) {
            bytes += heapBytes(key, List.of());
            return new Members();
        }
    }

    private static long heapBytes(GroupKey key, List<SeriesKey> named) {
        return GROUP_BYTES + key.bytes().length + Each.sum(named, SeriesKey::heapBytes);
    }

    private static long heapBytesOfParts(GroupKey key, List<Part> parts) {
        return parts.stream().mapToLong(part -> heapBytes(key, part.named())).sum();
    }

    /**
     * Leaves what SLIMIT picks of each measurement, and the groups before it from one on.
     *
     * @param heapBytes what a group takes that goes
     */
    private <V> void keepSlice(
            Map<GroupKey, V> all, long first, ToLongBiFunction<GroupKey, V> heapBytes) {
        List<Ranked> sorted =
                all.keySet().stream()
                        .map(key -> new Ranked(key, key.pickingBytes()))
                        .sorted()
                        .toList();
        GroupKey before = null;
        long at = 0;
        for (Ranked ranked : sorted) {
            GroupKey key = ranked.key;
            at = before != null && before.sharesMeasurement(key) ? at + 1 : 0;
            if (at < first || at >= limits.end()) {
                bytes -= heapBytes.applyAsLong(key, all.remove(key));
            }
            if (at == limits.end() && at > 0) {
                lastPicked.put(key.measurement(), before);
            }
            before = key;
        }
    }
}
