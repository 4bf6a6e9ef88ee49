package io.annealdb.query.rows;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the groups that SLIMIT and SOFFSET pick where one measurement is grouped by one tag. They
 * are its first values, which the index has in order: the work ends with the slice, however many
 * series there are. For one thread.
 */
final class ValueSlice {
    /** Heap of a usual value in a page; longer ones take more pages. */
    private static final long VALUE_BYTES = 128;

    private final List<ShardSource> stored;
    private final SeriesPredicate where;
    private final String tag;
    private final OpenShards shards;
    private final long start;
    private final long end;
    private final List<SeriesPredicate> picked = new ArrayList<>();
    private long rank;
    private long pickedBytes;

    /**
     * @param read of one measurement, in shards alone
     * @param start how many groups come before the slice
     * @param end the same with those of the slice
     */
    ValueSlice(MeasurementRead read, String tag, OpenShards shards, long start, long end) {
        this.stored = Each.map(read.sources(), ShardSource.class::cast);
        this.where = read.series();
        this.tag = tag;
        this.shards = shards;
        this.start = start;
        this.end = end;
    }

    /**
     * The series of the picked groups; once.
     *
     * @param pageBytes heap for values that are being listed
     * @return empty if the values are too long to be named, or not all ASCII: pages are in the
     *     order of UTF-16, groups in that of their bytes
     */
    Optional<SeriesPredicate> pick(long pageBytes) {
        if (hasSeriesWithoutTag()) {
            add("");
        }
        TagValue after = null;
        boolean more = true;
        while (more && rank < end) {
            long bytes = Math.min(end - rank, pageBytes / 2 / VALUE_BYTES + 1) * VALUE_BYTES;
            Page<TagValue> page = values(new Page.Wanted<>(after, bytes));
            for (TagValue value : page.names()) {
                if (rank < end && !add(value.value())) {
                    return Optional.empty();
                }
            }
            more = page.more();
            after = Iterables.getLast(page.names(), null);
        }
        return Optional.of(new SeriesPredicate.Any(picked));
    }

    /** Such series are the first group. */
    private boolean hasSeriesWithoutTag() {
        SeriesPredicate without =
                new SeriesPredicate.All(List.of(where, new SeriesPredicate.TagIs(tag, "")));
        Page.Wanted<SeriesKey> one = new Page.Wanted<>(null, 1);
        Page.Builder<SeriesKey> merged = new Page.Builder<>(one);
        shards.askMerged(stored, new Question.Series(without, one), merged::add);
        return !merged.build().names().isEmpty();
    }

    private Page<TagValue> values(Page.Wanted<TagValue> wanted) {
        Page.Builder<TagValue> merged = new Page.Builder<>(wanted);
        shards.askMerged(stored, new Question.TagValues(where, Set.of(tag), wanted), merged::add);
        return merged.build();
    }

    /** Takes the next group; false if the slice cannot be found this way. */
    private boolean add(String value) {
        if (rank++ >= start) {
            picked.add(new SeriesPredicate.TagIs(tag, value));
            pickedBytes += tag.length() + value.length();
        }
        return pickedBytes <= SlicePicker.TEXT_BYTES_MAX && CharMatcher.ascii().matchesAllOf(value);
    }
}
