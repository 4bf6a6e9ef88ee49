package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.PredicateCodec;
import io.annealdb.query.exec.FirstGroups;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the groups that SLIMIT and SOFFSET pick, out of the series of all shards together. Each
 * node gives only the {@link FirstGroups} of its shards. For one thread.
 */
final class SlicePicker {
    /** Groups up to the end of the slice, of all measurements: some MB of heap. */
    private static final int HELD_MAX = 8_192;

    /** For the tags of groups of several series, which each shard evaluates. */
    private static final int TERMS_MAX = 2_048;

    /** Beyond it, sorting all groups on disk is faster than paging through values. */
    private static final int SKIPPED_VALUES_MAX = 1 << 17;

    /** A few thousand series: to list them costs less than to ask for the values of their tags. */
    private static final long FEW_SERIES_BYTES = 512 << 10;

    /** Of the predicate that names the groups, which each node is sent. */
    static final int TEXT_BYTES_MAX = PredicateCodec.BYTES_MAX / 8 * 3;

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
     * The series of the picked groups; once.
     *
     * @param pageBytes heap for names that are being listed
     * @return empty for a subquery, an empty slice, or groups that are too many to be named
     */
    Optional<SeriesPredicate> pick(List<MeasurementRead> reads, OpenShards shards, long pageBytes) {
        if (end == start || !Iterables.all(reads, SlicePicker::isOfShards)) {
            return Optional.empty();
        }
        long measurements = Each.sum(reads, read -> read.measurements().size());
        if (measurements == 1) {
            MeasurementRead read = reads.get(0);
            TagValuePages.Source source = new TagValuePages.Source(shards, stored(read), pageBytes);
            if (tags.size() == 1) {
                Optional<SeriesPredicate> found = byOneTag(read, source);
                if (found.isPresent()) {
                    return found;
                }
            } else if (listFirstGroups(read, source)) {
                return named();
            }
        }
        if (end > HELD_MAX / Math.max(1, measurements)) {
            return Optional.empty();
        }
        for (MeasurementRead read : reads) {
            list(read, shards, pageBytes);
        }
        return named();
    }

    private Optional<SeriesPredicate> byOneTag(MeasurementRead read, TagValuePages.Source source) {
        return end - start <= TERMS_MAX && start <= SKIPPED_VALUES_MAX
                ? new ValueSlice(source, tags.get(0), start, end).among(read.series())
                : Optional.empty();
    }

    /** Whether the groups up to the end of the slice were found without listing many others. */
    private boolean listFirstGroups(MeasurementRead read, TagValuePages.Source source) {
        if (end > TERMS_MAX) {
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
     * @param groups as that of {@link Question.Series}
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
                        some -> new Question.Series(read.series(), some, groups));
        page.names().forEach(first::add);
        return page;
    }

    private Optional<SeriesPredicate> named() {
        List<SeriesPredicate> keys = new ArrayList<>();
        // Of groups with several series: many measurements have the same values.
        Map<GroupKey, List<SeriesPredicate>> measurements = new TreeMap<>();
        long bytes = 0;
        for (Map<GroupKey, List<SeriesKey>> groups : first.byMeasurement()) {
            for (GroupKey group : Iterables.skip(groups.keySet(), (int) start)) {
                List<SeriesKey> some = groups.get(group);
                if (some.size() == 1) {
                    keys.add(new SeriesPredicate.SeriesIs(some.get(0)));
                    bytes += some.get(0).bytes().length;
                } else {
                    measurements
                            .computeIfAbsent(group.withMeasurement(""), values -> new ArrayList<>())
                            .add(new SeriesPredicate.MeasurementIs(group.measurement()));
                    bytes += group.measurement().getBytes(StandardCharsets.UTF_8).length;
                }
            }
        }
        for (GroupKey values : measurements.keySet()) {
            bytes += values.bytes().length + Each.sum(tags, String::length);
        }
        if (measurements.size() * (1L + tags.size()) > TERMS_MAX || bytes > TEXT_BYTES_MAX) {
            return Optional.empty();
        }
        List<SeriesPredicate> picked = new ArrayList<>();
        measurements.forEach((values, names) -> picked.add(membersOf(values, names)));
        // In a list of their own, which a node looks up once for all its shards.
        picked.add(new SeriesPredicate.Any(keys));
        return Optional.of(new SeriesPredicate.Any(picked));
    }

    private static SeriesPredicate membersOf(GroupKey values, List<SeriesPredicate> measurements) {
        List<SeriesPredicate> parts = new ArrayList<>();
        parts.add(
                measurements.size() == 1
                        ? measurements.get(0)
                        : new SeriesPredicate.Any(measurements));
        values.tagMap().forEach((tag, value) -> parts.add(new SeriesPredicate.TagIs(tag, value)));
        return new SeriesPredicate.All(parts);
    }
}
