package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.SeriesGroups.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The parts of groups that are read one after the other. A group would cost a call for each shard
 * on another node, or for each of its few series there; so the rows of several groups are fetched
 * together, in one call a node, as many as memory has room for. A group that alone has more is
 * streamed. For one thread.
 *
 * <pre>
 *   groups  ├─ window ─┤├──── window ────┤ large ├─ window ─┤ ...
 * </pre>
 */
public final class GroupWindows {
    /** Windows take at most this part of what a statement may read piece by piece. */
    private static final int SHARE = 4;

    /** Of the first window; later ones grow by this factor at most, so the first rows come soon. */
    private static final int GROWTH = 8;

    /** Bounds the condition that names the series of a window. */
    private static final long KEY_BYTES_MAX = 128 << 10;

    /** What the tags of a group add to that condition, beside their text. */
    private static final int TAGS_BYTES = 100;

    /** The least that a series with rows takes in a window. */
    private static final int RUN_BYTES = 200;

    private final SeriesGroups groups;
    private final List<GroupKey> inOrder;
    private final UnaryOperator<MeasurementRead> reading;
    private final Map<MeasurementRead, MeasurementRead> reads = new IdentityHashMap<>();
    private final long rowsMax;
    private final QueryContext context;
    private final Map<MeasurementRead, Map<SeriesSource, SeriesSource>> fetched =
            new IdentityHashMap<>();

    private int current; // the place of the group that was asked for last
    private int windowEnd;
    private int groupsMax = GROWTH; // of the next window

    /** How many groups are streamed after the next one that overflows a window by itself. */
    private int backOff = 1;

    /**
     * @param inOrder the groups as they will be asked for
     * @param reading what is read in place of the read that a group was found in
     * @param rowsMax as {@link MeasurementRead#scans} has it
     */
    public GroupWindows(
            SeriesGroups groups,
            List<GroupKey> inOrder,
            UnaryOperator<MeasurementRead> reading,
            long rowsMax,
            QueryContext context) {
        this.groups = groups;
        this.inOrder = inOrder;
        this.reading = reading;
        this.rowsMax = rowsMax;
        this.context = context;
    }

    /**
     * @param group not before the one that was asked for last
     */
    public List<Part> parts(GroupKey group) {
        while (!inOrder.get(current).equals(group)) {
            current++;
        }
        while (current >= windowEnd) {
            nextWindow();
        }
        return Each.map(groups.parts(group), this::located);
    }

    private Part located(Part part) {
        MeasurementRead read = read(part);
        SeriesSource source =
                fetched.getOrDefault(read, Map.of()).getOrDefault(part.source(), part.source());
        return new Part(read, source, part.group(), part.named(), part.size());
    }

    /** Parts of one read stay so: their shards are scanned in one call a node. */
    private MeasurementRead read(Part part) {
        return reads.computeIfAbsent(part.read(), reading);
    }

    /** Begins a window at the current group, or makes the next one shorter. */
    private void nextWindow() {
        fetched.clear();
        List<Part> parts = new ArrayList<>();
        int count = 0;
        long keyBytes = 0;
        while (count < groupsMax && current + count < inOrder.size()) {
            List<Part> more = groups.parts(inOrder.get(current + count));
            keyBytes += keyBytes(more);
            if (keyBytes > KEY_BYTES_MAX || Each.sum(more, Part::size) > bytesMax() / RUN_BYTES) {
                break;
            }
            parts.addAll(Each.filter(more, part -> part.source() instanceof ShardSource));
            count++;
        }
        if (inOrder.size() == 1 || !Iterables.any(parts, GroupWindows::isElsewhere)) {
            windowEnd = current + Math.max(1, count);
        } else {
            fetchWindow(parts, count);
        }
    }

    private static long keyBytes(List<Part> parts) {
        return Each.sum(keys(parts), SeriesKey::heapBytes)
                + Each.sum(byTags(parts), group -> TAGS_BYTES + group.bytes().length);
    }

    private long bytesMax() {
        return context.room().share() / SHARE;
    }

    /** The groups that have too many series in some shard to name them. */
    private static Set<GroupKey> byTags(List<Part> parts) {
        Set<GroupKey> large = new LinkedHashSet<>();
        for (Part part : parts) {
            if (!part.isFew()) {
                large.add(part.group());
            }
        }
        return large;
    }

    /** The series of the other groups. */
    private static Set<SeriesKey> keys(List<Part> parts) {
        Set<GroupKey> large = byTags(parts);
        Set<SeriesKey> keys = new LinkedHashSet<>();
        for (Part part : parts) {
            if (!large.contains(part.group())) {
                keys.addAll(part.named());
            }
        }
        return keys;
    }

    private static boolean isElsewhere(Part part) {
        return part.read().isElsewhere((ShardSource) part.source());
    }

    private void fetchWindow(List<Part> parts, int count) {
        long bytesMax = bytesMax();
        Map<MeasurementRead, List<Part>> byRead =
                parts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        this::read, LinkedHashMap::new, Collectors.toList()));
        long bytes = 0;
        for (Map.Entry<MeasurementRead, List<Part>> some : byRead.entrySet()) {
            bytes += fetch(some.getKey(), some.getValue(), bytesMax - bytes);
            if (bytes > bytesMax) {
                overflowed(count);
                return;
            }
        }
        windowEnd = current + count;
        backOff = 1;
        long halfFull = count * (bytesMax / 2) / Math.max(1, bytes);
        groupsMax = (int) Math.max(1, Math.min(halfFull, (long) count * GROWTH));
    }

    private void overflowed(int count) {
        fetched.clear();
        groupsMax = Math.max(1, count / GROWTH);
        if (count == 1) {
            windowEnd = current + backOff;
            backOff = Math.min(2 * backOff, inOrder.size());
        }
    }

    /** The bytes that it has read; it stops once they are more than those allowed. */
    private long fetch(MeasurementRead read, List<Part> parts, long bytesMax) {
        List<SeriesSource> shards = parts.stream().map(Part::source).distinct().toList();
        ShardContent.Scan scan =
                read.scanOf(named(read, parts), Long.MIN_VALUE, Long.MAX_VALUE, rowsMax);
        Map<SeriesSource, SeriesSource> rows = new HashMap<>();
        fetched.put(read, rows);
        long bytes = 0;
        QueryContext ofFetch = context.part();
        try (SourceScans scans = read.unfiltered(shards, scan, ofFetch)) {
            for (SeriesSource shard : shards) {
                List<SeriesColumns> runs = new ArrayList<>();
                for (Iterator<SeriesColumns> all = scans.next(); all.hasNext(); ) {
                    context.checkCancelled();
                    SeriesColumns run = all.next();
                    runs.add(run);
                    bytes += run.heapBytes();
                    if (bytes > bytesMax) {
                        return bytes;
                    }
                }
                rows.put(shard, new FetchedRows(shard, scan, runs));
            }
        } finally {
            ofFetch.room().close();
        }
        return bytes;
    }

    private static SeriesPredicate named(MeasurementRead read, List<Part> parts) {
        List<SeriesPredicate> named = new ArrayList<>();
        keys(parts).forEach(key -> named.add(new SeriesPredicate.SeriesIs(key)));
        Set<GroupKey> large = byTags(parts);
        if (!large.isEmpty()) {
            named.add(read.series(large));
        }
        return new SeriesPredicate.Any(named);
    }
}
