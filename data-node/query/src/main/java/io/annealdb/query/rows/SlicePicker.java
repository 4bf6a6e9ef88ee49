package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.common.primitives.Longs;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.exec.FirstGroups;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the groups that SLIMIT and SOFFSET pick, out of the series of all shards together. Each
 * node gives only the {@link FirstGroups} of its shards. For one thread.
 */
final class SlicePicker {
    /**
     * Groups up to the end of the slice, of the measurements that are listed at once: some MB of
     * heap.
     */
    private static final int HELD_MAX = 8_192;

    /** Beyond it, sorting all groups on disk is faster than paging through values. */
    private static final int SKIPPED_VALUES_MAX = 1 << 17;

    /** A few thousand series: to list them costs less than to ask for the values of their tags. */
    private static final long FEW_SERIES_BYTES = 512 << 10;

    private final long start;
    private final long end;
    private final List<String> tags;
    private final FirstGroups.Spec wanted;
    private final FirstGroups first;

    /**
     * @param start how many groups of a measurement come before the slice
     * @param end the same with those of the slice
     * @param tags that series are grouped by, sorted
     */
    SlicePicker(long start, long end, List<String> tags) {
        this.start = start;
        this.end = end;
        this.tags = tags;
        this.wanted = new FirstGroups.Spec(tags, (int) Longs.constrainToRange(end, 1, HELD_MAX));
        this.first = new FirstGroups(wanted);
    }

    /**
     * The series of the picked groups, by measurement; once.
     *
     * @param reads each of one measurement
     * @param pageBytes heap for names that are being listed
     * @return empty for a subquery, an empty slice, or groups that are too many to be named
     */
    Optional<Map<String, SeriesPredicate>> pick(
            List<MeasurementRead> reads, OpenShards shards, long pageBytes) {
        if (end == start || !Iterables.all(reads, SlicePicker::isOfShards)) {
            return Optional.empty();
        }
        PickedSeries picked = new PickedSeries(tags, pageBytes);
        if (reads.size() == 1) {
            MeasurementRead read = reads.get(0);
            TagValuePages.Source source = new TagValuePages.Source(shards, stored(read), pageBytes);
            if (tags.size() == 1) {
                Optional<SeriesPredicate> found = byOneTag(read, source);
                if (found.isPresent()) {
                    return Optional.of(Map.of(read.measurement(), found.get()));
                }
            } else if (listFirstGroups(read, source)) {
                return name(List.of(read.measurement()), picked)
                        ? Optional.of(picked.byMeasurement())
                        : Optional.empty();
            }
        }
        return pickInRanges(reads, shards, pageBytes, picked)
                ? Optional.of(picked.byMeasurement())
                : Optional.empty();
    }

    /** As many measurements at a time as {@link #HELD_MAX} allows. */
    private boolean pickInRanges(
            List<MeasurementRead> reads, OpenShards shards, long pageBytes, PickedSeries picked) {
        ListMultimap<String, MeasurementRead> byName =
                Multimaps.index(reads, MeasurementRead::measurement);
        List<String> names = List.copyOf(byName.keySet());
        int atOnce = (int) (HELD_MAX / end);
        if (atOnce == 0 || names.size() > (long) atOnce * PickedSeries.PREDICATES_MAX) {
            return false;
        }
        for (List<String> range : Lists.partition(names, atOnce)) {
            List<MeasurementRead> some = new ArrayList<>();
            range.forEach(name -> some.addAll(byName.get(name)));
            MeasurementRead.together(some).forEach(read -> list(read, shards, pageBytes));
            if (!name(range, picked)) {
                return false;
            }
        }
        return true;
    }

    private Optional<SeriesPredicate> byOneTag(MeasurementRead read, TagValuePages.Source source) {
        return end - start <= PickedSeries.TERMS_MAX && start <= SKIPPED_VALUES_MAX
                ? new ValueSlice(source, tags.get(0), start, end).among(read.series())
                : Optional.empty();
    }

    /** Whether the groups up to the end of the slice were found without listing many others. */
    private boolean listFirstGroups(MeasurementRead read, TagValuePages.Source source) {
        if (end > PickedSeries.TERMS_MAX) {
            return false;
        }
        long bytes = Math.min(FEW_SERIES_BYTES, source.pageBytes());
        if (!addPage(read, source.shards(), null, bytes, Optional.empty()).more()) {
            return true;
        }
        Optional<SeriesPredicate> bound =
                new SliceBound(source, tags, (int) end).among(read.series());
        bound.ifPresent(some -> list(read.among(some), source.shards(), source.pageBytes()));
        return bound.isPresent();
    }

    private static boolean isOfShards(MeasurementRead read) {
        return !read.sources().isEmpty()
                && Iterables.all(read.sources(), ShardSource.class::isInstance);
    }

    private static List<ShardSource> stored(MeasurementRead read) {
        return Each.map(read.sources(), ShardSource.class::cast);
    }

    /**
     * After the first page all series are listed: a node would pass over all of them for each page
     * of its first groups, and one of an earlier release gives many pages.
     */
    private void list(MeasurementRead read, OpenShards shards, long pageBytes) {
        Page<SeriesKey> page = addPage(read, shards, null, pageBytes, Optional.of(wanted));
        while (page.more()) {
            SeriesKey after = Iterables.getLast(page.names());
            page = addPage(read, shards, after, pageBytes, Optional.empty());
        }
    }

    /**
     * @param groups as that of {@link NameQuestion.Series}
     */
    private Page<SeriesKey> addPage(
            MeasurementRead read,
            OpenShards shards,
            SeriesKey after,
            long pageBytes,
            Optional<FirstGroups.Spec> groups) {
        // One page of all nodes, and one that is added to it.
        Page<SeriesKey> page =
                shards.mergedPage(
                        stored(read),
                        new Page.Wanted<>(after, Math.max(1, pageBytes / 2)),
                        some -> new NameQuestion.Series(read.series(), some, groups));
        page.names().forEach(first::add);
        return page;
    }

    /** Moves the groups that were listed of some measurements; false if they cannot be named. */
    private boolean name(List<String> measurements, PickedSeries picked) {
        for (String measurement : measurements) {
            List<Map.Entry<GroupKey, List<SeriesKey>>> groups =
                    first.remove(measurement).entrySet().stream().skip(start).toList();
            if (!picked.add(measurement, groups)) {
                return false;
            }
        }
        return true;
    }
}
