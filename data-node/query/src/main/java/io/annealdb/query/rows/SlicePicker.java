package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.PredicateCodec;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the groups that SLIMIT and SOFFSET pick, out of the series of all shards together. Each
 * node merges the names of its shards, so a series that is in all of them is listed once. For one
 * thread.
 */
final class SlicePicker {
    /** Where all series must be listed, fewer shards are asked at once: that saves an exchange. */
    private static final int SHARDS_MIN = 4;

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
    private final Function<SeriesKey, GroupKey> groupOf;

    /** By measurement: the first groups, each with its series if it has only one. */
    private final Map<String, NavigableMap<GroupKey, Optional<SeriesKey>>> first = new HashMap<>();

    /**
     * @param start how many groups of a measurement come before the slice
     * @param end the same with those of the slice
     * @param tags that series are grouped by, sorted
     */
    SlicePicker(long start, long end, List<String> tags) {
        this.start = start;
        this.end = end;
        this.tags = tags;
        this.groupOf = GroupKey.by(tags);
    }

    /**
     * The series of the picked groups; once.
     *
     * @param pageBytes heap for names that are being listed
     * @return empty where asking first does not pay, or the groups are too many to be named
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
        if (end > HELD_MAX / Math.max(1, measurements)
                || Iterables.any(reads, read -> read.sources().size() < SHARDS_MIN)) {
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
        if (!addPage(read, source.shards(), null, bytes).more()) {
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

    private void list(MeasurementRead read, OpenShards shards, long pageBytes) {
        SeriesKey after = null;
        do {
            Page<SeriesKey> page = addPage(read, shards, after, pageBytes);
            after = page.more() ? Iterables.getLast(page.names()) : null;
        } while (after != null);
    }

    /** A series that was added before changes nothing. */
    private Page<SeriesKey> addPage(
            MeasurementRead read, OpenShards shards, SeriesKey after, long pageBytes) {
        // One page of all nodes, and one that is added to it.
        Page.Wanted<SeriesKey> wanted = new Page.Wanted<>(after, Math.max(1, pageBytes / 2));
        Page<SeriesKey> page =
                shards.mergedPage(
                        stored(read), wanted, some -> new Question.Series(read.series(), some));
        page.names().forEach(this::add);
        return page;
    }

    private void add(SeriesKey series) {
        GroupKey group = groupOf.apply(series);
        NavigableMap<GroupKey, Optional<SeriesKey>> groups =
                first.computeIfAbsent(group.measurement(), name -> new TreeMap<>(GroupKey.PICKING));
        if (groups.size() < end || GroupKey.PICKING.compare(group, groups.lastKey()) <= 0) {
            groups.merge(group, Optional.of(series), (one, other) -> one.filter(series::equals));
            if (groups.size() > end) {
                groups.pollLastEntry();
            }
        }
    }

    private Optional<SeriesPredicate> named() {
        List<SeriesPredicate> keys = new ArrayList<>();
        List<SeriesPredicate> picked = new ArrayList<>();
        long terms = 0;
        long bytes = 0;
        for (Map<GroupKey, Optional<SeriesKey>> groups : first.values()) {
            for (GroupKey group : Iterables.skip(groups.keySet(), (int) start)) {
                Optional<SeriesKey> only = groups.get(group);
                if (only.isPresent()) {
                    keys.add(new SeriesPredicate.SeriesIs(only.get()));
                    bytes += only.get().bytes().length;
                } else {
                    SeriesPredicate.All members = membersOf(group);
                    picked.add(members);
                    terms += members.parts().size();
                    bytes +=
                            group.bytes().length
                                    + Each.sum(group.tagMap().keySet(), String::length);
                }
                if (terms > TERMS_MAX || bytes > TEXT_BYTES_MAX) {
                    return Optional.empty();
                }
            }
        }
        // In a list of their own, which a node looks up once for all its shards.
        picked.add(new SeriesPredicate.Any(keys));
        return Optional.of(new SeriesPredicate.Any(picked));
    }

    private static SeriesPredicate.All membersOf(GroupKey group) {
        List<SeriesPredicate> parts = new ArrayList<>();
        parts.add(new SeriesPredicate.MeasurementIs(group.measurement()));
        group.tagMap().forEach((tag, value) -> parts.add(new SeriesPredicate.TagIs(tag, value)));
        return new SeriesPredicate.All(parts);
    }
}
