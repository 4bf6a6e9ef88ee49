package io.annealdb.query.rows;

import com.google.common.collect.ImmutableList;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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

    private final Map<GroupKey, List<Part>> groups;
    private final List<MeasurementRead> reads;

    /** Whether these are only some of the groups that the reads have. */
    private final boolean chosen;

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
        this.chosen = limits.slices() || wanted != null;
        this.groups = new GroupListing(tags, limits, wanted, context).list(reads, shards);
    }

    private SeriesGroups(MeasurementRead read, Map<GroupKey, List<Part>> groups) {
        this.reads = List.of(read);
        this.chosen = false;
        this.groups = groups;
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
        List<Part> parts = new ArrayList<>(1);
        if (read.ofGroupedSubquery()) {
            parts.add(new Part(read, subquery, group, List.of(), UNKNOWN));
        } else if (read.series().matches(untagged)) {
            parts.add(new Part(read, subquery, group, List.of(untagged), 1));
        }
        return new SeriesGroups(read, parts.isEmpty() ? Map.of() : Map.of(group, parts));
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

    public static List<String> sortedDimensions(BoundSelect bound) {
        return ImmutableList.sortedCopyOf(bound.dimensions());
    }

    public List<GroupKey> inOrder(boolean ascending) {
        return GroupKey.ordered(groups.keySet().toArray(GroupKey[]::new), ascending);
    }

    public Set<GroupKey> keys() {
        return groups.keySet();
    }

    /** Of some series those of these groups, as far as these are few enough to be named. */
    public SeriesPredicate among(SeriesPredicate series) {
        if (!chosen) {
            return series;
        }
        return named().<SeriesPredicate>map(
                        named -> new SeriesPredicate.All(List.of(series, named)))
                .orElse(series);
    }

    /** The same of the series that a read has in shards. */
    public MeasurementRead narrowed(MeasurementRead read) {
        return chosen && !read.ofSubquery() ? named().map(read::among).orElse(read) : read;
    }

    /** The series of these groups by their keys; empty if they are too many. */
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
                        || keyBytes > PickedSeries.TEXT_BYTES_MAX) {
                    return Optional.empty();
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
        Optional<SeriesPredicate> named = chosen ? named() : Optional.empty();
        List<MeasurementRead> fetched =
                fetch.of(
                        reads.stream()
                                .map(read ->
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
