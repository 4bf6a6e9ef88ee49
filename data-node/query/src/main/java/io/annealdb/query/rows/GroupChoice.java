package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.partial.DistinctTexts;
import io.annealdb.query.plan.BoundSelect;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The groups that {@link SeriesLimits} leave of a statement.
 *
 * @param listed empty if they are picked, or memory has no room for them
 * @param shown whether a group of the {@link #narrowed} reads is one of them
 * @param picked their series by measurement, if these were found without a list of all
 */
public record GroupChoice(
        Optional<SeriesGroups> listed,
        Predicate<GroupKey> shown,
        Optional<Map<String, SeriesPredicate>> picked) {
    /** Of a statement without such limits. */
    public static final GroupChoice ALL =
            new GroupChoice(Optional.empty(), group -> true, Optional.empty());

    /**
     * @param each one for each measurement
     * @param shards in which the reads are, those of subqueries aside
     * @throws QueryException if there are more series than the statement may read
     */
    public static GroupChoice of(
            List<MeasurementRead> each,
            BoundSelect bound,
            OpenShards shards,
            QueryContext context) {
        SeriesLimits limits = SeriesLimits.of(bound, context);
        List<String> tags = SeriesGroups.sortedDimensions(bound);
        if (limits.slices() && !limits.counts()) {
            Optional<Map<String, SeriesPredicate>> picked =
                    new SlicePicker(limits.start(), limits.end(), tags)
                            .pick(each, shards, SeriesPages.pageBytes(context));
            if (picked.isPresent()) {
                return new GroupChoice(Optional.empty(), ALL.shown, picked);
            }
        }
        List<MeasurementRead> reads = MeasurementRead.together(each);
        Optional<SeriesGroups> few =
                SeriesGroups.ifFew(
                        held -> new SeriesGroups(reads, tags, limits, null, shards, held),
                        bound,
                        context);
        if (few.isPresent()) {
            return of(few.get());
        }
        Optional<GroupSlice> slice = sliceOnDisk(reads, tags, limits, shards, context);
        if (slice.isEmpty()) {
            return ALL;
        }
        // The rows of a subquery would be buffered, however few groups are listed.
        if (!Iterables.any(reads, MeasurementRead::ofSubquery)) {
            few =
                    SeriesGroups.ifFew(
                            held ->
                                    new SeriesGroups(
                                            reads,
                                            tags,
                                            SeriesLimits.NONE,
                                            slice.get(),
                                            shards,
                                            held),
                            bound,
                            context);
        }
        return few.isPresent()
                ? of(few.get())
                : new GroupChoice(few, slice.get(), Optional.empty());
    }

    private static GroupChoice of(SeriesGroups listed) {
        return new GroupChoice(Optional.of(listed), listed.keys()::contains, Optional.empty());
    }

    /** Some reads, each of one measurement, of only the series that are picked. */
    public List<MeasurementRead> narrowed(List<MeasurementRead> reads) {
        return picked.isEmpty()
                ? reads
                : Each.map(reads, read -> read.among(picked.get().get(read.measurement())));
    }

    /** Of some groups those that are shown. */
    public Iterator<GroupKey> filter(Iterator<GroupKey> groups) {
        return shown == ALL.shown ? groups : Iterators.filter(groups, shown::test);
    }

    /** Counts the series and finds the slice, as far as the limits want either, in one pass. */
    private static Optional<GroupSlice> sliceOnDisk(
            List<MeasurementRead> reads,
            List<String> tags,
            SeriesLimits limits,
            OpenShards shards,
            QueryContext context) {
        QueryContext sorting = context.part();
        try {
            DistinctTexts series = new DistinctTexts(sorting);
            DistinctTexts groups = new DistinctTexts(sorting);
            Function<SeriesKey, GroupKey> groupOf = GroupKey.by(tags);
            Consumer<SeriesKey> add =
                    key -> {
                        if (limits.counts()) {
                            series.add(key.bytes());
                        }
                        if (limits.slices()) {
                            groups.add(groupOf.apply(key).pickingBytes());
                        }
                    };
            for (MeasurementRead read : reads) {
                SeriesPages pages =
                        new SeriesPages(read, SeriesPages.Purpose.LIMITS, shards, sorting);
                read.sources().forEach(source -> pages.forEachUnbuffered(source, add));
            }
            limits.check(Iterators.size(series.sorted()));
            return limits.slices()
                    ? Optional.of(new GroupSlice(groups.sorted(), limits, context))
                    : Optional.empty();
        } finally {
            sorting.room().close();
        }
    }
}
