package io.annealdb.query.rows;

import com.google.common.collect.ImmutableList;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;

/** Which series go into which group, and where they are. */
public final class SeriesGroups {
    /** So many series of a group and source are kept by name; of more only the number. */
    static final int NAMED_MAX = 16;

    /** The size of a part whose series were not counted. */
    private static final int UNKNOWN = Integer.MAX_VALUE;

    /** So many series of all groups are asked for by name. */
    private static final int SLICE_NAMED_MAX = 256;

    /**
     * The series of a group in one source.
     *
     * @param named all of them if they are few, else the first
     */
    public record Part(
            MeasurementRead read,
            SeriesSource source,
            GroupKey group,
            List<SeriesKey> named,
            int size) {
        boolean isFew() {
            return size <= NAMED_MAX;
        }
    }

    /** Series of a group, as they are counted. */
    private static final class Members {
        private final List<SeriesKey> named = new ArrayList<>(1);
        private int size;
    }

    /** An entry of the map, and its lists. */
    private static final int GROUP_BYTES = 300;

    /** Groups beyond those of a slice that are not worth looking for its end. */
    private static final int BEYOND_SLICE = 64;

    private final Map<GroupKey, List<Part>> groups = new HashMap<>();
    private final List<MeasurementRead> reads;
    private final SeriesLimits limits;
    private final Predicate<GroupKey> wanted;
    private final HeldBytes held;

    /** The series of the slice's groups, where these were found first. */
    private final Optional<SeriesPredicate> picked;

    private long bytes;

    /**
     * All groups, whatever {@link SeriesLimits} say.
     *
     * @param shards in which the reads are, those of subqueries aside
     * @param context says what it may hold
     */
    public SeriesGroups(
            List<MeasurementRead> reads,
            BoundSelect bound,
            OpenShards shards,
            QueryContext context) {
        this(reads, sortedDimensions(bound), SeriesLimits.NONE, null, shards, context);
    }

    /**
     * @param tags that series are grouped by, sorted
     * @param wanted the groups to list; null for all
     * @throws QueryException if there are more series than the limits allow
     */
    SeriesGroups(
            List<MeasurementRead> reads,
            List<String> tags,
            SeriesLimits limits,
            Predicate<GroupKey> wanted,
            OpenShards shards,
            QueryContext context) {
        this.reads = reads;
        this.limits = limits;
        this.wanted = wanted;
        this.held = new HeldBytes(context::hold);
        this.picked =
                limits.slices() && !limits.counts()
                        ? new SlicePicker(limits.start(), limits.end(), tags)
                                .pick(reads, shards, SeriesPages.pageBytes(context))
                        : Optional.empty();
        Set<SeriesKey> seen = new HashSet<>();
        for (MeasurementRead read : reads) {
            SeriesPages pages =
                    new SeriesPages(picked.map(read::among).orElse(read), shards, context);
            for (SeriesSource source : read.sources()) {
                if (source instanceof FetchedRows fetched && fetched.isEmpty()) {
                    continue;
                }
                Found here = new Found(tags);
                pages.forEach(
                        source,
                        series -> {
                            here.add(series);
                            if (limits.counts() && seen.add(series)) {
                                bytes += series.heapBytes();
                            }
                            held.are(bytes);
                        });
                here.members.forEach(
                        (key, all) ->
                                groups.computeIfAbsent(key, k -> new ArrayList<>())
                                        .add(new Part(read, source, key, all.named, all.size)));
                if (limits.slices()) {
                    keepSlice(groups, 0, SeriesGroups::heapBytesOfParts);
                }
            }
        }
        limits.check(seen.size());
        if (limits.slices() && picked.isEmpty()) {
            keepSlice(groups, limits.start(), SeriesGroups::heapBytesOfParts);
        }
    }

    private SeriesGroups(MeasurementRead read, QueryContext context) {
        this.reads = List.of(read);
        this.limits = SeriesLimits.NONE;
        this.wanted = null;
        this.held = new HeldBytes(context::hold);
        this.picked = Optional.empty();
    }

    /**
     * The same for a statement that reads the rows of each group once. If they are one group out of
     * one subquery, that is not asked for its series: so its rows are computed as they are read,
     * and need no buffer.
     */
    public static SeriesGroups readOnce(
            List<MeasurementRead> reads,
            BoundSelect bound,
            OpenShards shards,
            QueryContext context) {
        if (reads.size() != 1
                || !reads.get(0).ofSubquery()
                || reads.get(0).measurements().size() != 1
                || !bound.dimensions().isEmpty()) {
            return new SeriesGroups(reads, bound, shards, context);
        }
        MeasurementRead read = reads.get(0);
        SeriesSource subquery = read.sources().get(0);
        SeriesKey untagged = SeriesKey.of(read.measurement(), Map.of());
        GroupKey group = GroupKey.of(untagged, List.of());
        SeriesGroups one = new SeriesGroups(read, context);
        if (read.ofGroupedSubquery()) {
            one.groups.put(group, List.of(new Part(read, subquery, group, List.of(), UNKNOWN)));
        } else if (read.series().matches(untagged)) {
            one.groups.put(group, List.of(new Part(read, subquery, group, List.of(untagged), 1)));
        }
        return one;
    }

    /**
     * Lists groups; empty, with nothing held, if they are too many for that. The list leaves room
     * for the totals of its groups and for a statement around it.
     */
    public static Optional<SeriesGroups> ifFew(
            Function<QueryContext, SeriesGroups> listing, BoundSelect bound, QueryContext context) {
        long quarter = context.room().ofAllQueries() / 4;
        QueryContext attempt = context.part((bound.aggregates().isEmpty() ? 3 : 2) * quarter);
        try {
            return Optional.of(listing.apply(attempt));
        } catch (QueryException e) {
            attempt.room().close();
            if (!e.isTooCostly()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The groups of one source; of very many only those that SLIMIT may pick. */
    private final class Found {
        private final Function<SeriesKey, GroupKey> groupOf;
        private final Map<GroupKey, Members> members = new LinkedHashMap<>();
        private GroupKey last; // of a measurement that has enough; null before one has
        private int enough = BEYOND_SLICE;

        Found(List<String> tags) {
            this.groupOf = GroupKey.by(tags);
        }

        void add(SeriesKey series) {
            GroupKey key = groupOf.apply(series);
            if (wanted != null && !wanted.test(key)) {
                return;
            }
            if (last != null
                    && last.sharesMeasurement(key)
                    && GroupKey.PICKING.compare(key, last) > 0) {
                return;
            }
            Members group = members.computeIfAbsent(key, this::none);
            if (group.size++ < NAMED_MAX) {
                group.named.add(series);
                bytes += series.heapBytes();
            }
            if (limits.end() < Long.MAX_VALUE && members.size() > enough) {
                last = keepSlice(members, 0, (of, left) -> heapBytes(of, left.named));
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

    public static List<String> sortedDimensions(BoundSelect bound) {
        return ImmutableList.sortedCopyOf(bound.dimensions());
    }

    /**
     * Leaves what SLIMIT picks of each measurement, and the groups before it from one on.
     *
     * @param heapBytes what a group takes that goes
     * @return the last one picked of a measurement that has more; null if none has
     */
    private <V> GroupKey keepSlice(
            Map<GroupKey, V> all, long first, ToLongBiFunction<GroupKey, V> heapBytes) {
        GroupKey last = null;
        GroupKey before = null;
        long at = 0;
        for (GroupKey key : all.keySet().stream().sorted(GroupKey.PICKING).toList()) {
            at = before != null && before.sharesMeasurement(key) ? at + 1 : 0;
            if (at < first || at >= limits.end()) {
                bytes -= heapBytes.applyAsLong(key, all.remove(key));
            }
            last = at == limits.end() && at > 0 ? before : last;
            before = key;
        }
        return last;
    }

    public List<GroupKey> inOrder(boolean ascending) {
        return GroupKey.ordered(groups.keySet().toArray(GroupKey[]::new), ascending);
    }

    public Set<GroupKey> keys() {
        return groups.keySet();
    }

    /** Of some series those of these groups, as far as these are few enough to be named. */
    public SeriesPredicate among(SeriesPredicate series) {
        return named().<SeriesPredicate>map(
                        named -> new SeriesPredicate.All(List.of(series, named)))
                .orElse(series);
    }

    /** The series of these groups by their keys, else by their tags; empty if both are too many. */
    private Optional<SeriesPredicate> named() {
        Set<SeriesKey> named = new HashSet<>();
        long keyBytes = 0;
        for (List<Part> parts : groups.values()) {
            for (Part part : parts) {
                for (SeriesKey series : part.named()) {
                    keyBytes += named.add(series) ? series.bytes().length : 0;
                }
                if (!part.isFew()
                        || named.size() > SLICE_NAMED_MAX
                        || keyBytes > SlicePicker.TEXT_BYTES_MAX) {
                    return picked;
                }
            }
        }
        return Optional.of(
                new SeriesPredicate.Any(
                        named.stream()
                                .<SeriesPredicate>map(SeriesPredicate.SeriesIs::new)
                                .toList()));
    }

    /**
     * Narrows the reads that the groups were found in to their series, and fetches those that have
     * few rows. The parts of the groups are then of the reads that are returned.
     *
     * @param rowsMax as {@link MeasurementRead#scans} has it
     */
    public List<MeasurementRead> fetched(RowFetch fetch, long rowsMax) {
        Optional<SeriesPredicate> named =
                limits.slices() || wanted != null ? named() : Optional.empty();
        List<MeasurementRead> fetched =
                fetch.of(
                        reads.stream()
                                .map(
                                        read ->
                                                named.isEmpty() || read.ofSubquery()
                                                        ? read
                                                        : read.among(named.get()))
                                .toList(),
                        rowsMax);
        Map<MeasurementRead, UnaryOperator<Part>> moves = new IdentityHashMap<>();
        for (int i = 0; i < reads.size(); i++) {
            moves.put(reads.get(i), move(reads.get(i), fetched.get(i)));
        }
        groups.values()
                .forEach(parts -> parts.replaceAll(part -> moves.get(part.read).apply(part)));
        return fetched;
    }

    private static UnaryOperator<Part> move(MeasurementRead from, MeasurementRead to) {
        Map<SeriesSource, SeriesSource> sources = new IdentityHashMap<>();
        for (int i = 0; i < from.sources().size(); i++) {
            sources.put(from.sources().get(i), to.sources().get(i));
        }
        return part -> new Part(to, sources.get(part.source), part.group, part.named, part.size);
    }

    List<Part> parts(GroupKey key) {
        return groups.get(key);
    }
}
