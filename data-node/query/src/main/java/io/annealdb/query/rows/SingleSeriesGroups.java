package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds out whether each series of a read is a group of its own, as under {@code GROUP BY host}
 * where the other tags follow from the host. For one thread.
 */
public final class SingleSeriesGroups {

    /** Where groups are few, two series of one are among the first. */
    private static final long FIRST_PAGE_BYTES = 64 << 10;

    /** The hashes of groups take this part of a query's share of memory, and so does a page. */
    private static final int SHARE = 2;

    private final MeasurementRead read;
    private final List<ShardSource> sources;
    private final List<String> tags;
    private final OpenShards shards;
    private long[] hashes = {};

    /**
     * @param read of shards
     * @param tags that groups are told apart by
     */
    public SingleSeriesGroups(MeasurementRead read, List<String> tags, OpenShards shards) {
        this.read = read;
        this.sources = Each.map(read.sources(), ShardSource.class::cast);
        this.tags = tags.stream().sorted().toList();
        this.shards = shards;
    }

    /** Whether that is so since the series have no other tags. */
    public boolean haveAllTags() {
        Set<String> stored = new HashSet<>();
        shards.askMerged(
                sources,
                new NameQuestion.TagKeys(read.series()),
                part -> part.values().forEach(stored::addAll));
        return tags.containsAll(stored);
    }

    /**
     * Whether a list of the series in the time of the read shows it; false if they are too many.
     * For the shards of one shard group, and once.
     */
    public boolean areListed(QueryContext context) {
        long seriesMax = context.room().share() / SHARE / (2 * Long.BYTES);
        long pageBytes = Math.max(1, SeriesPages.pageBytes(context) / SHARE);
        for (ShardSource shard : sources) {
            Page<SeriesKey> page = null;
            do {
                page =
                        next(
                                shard,
                                page,
                                hashes.length == 0
                                        ? Math.min(FIRST_PAGE_BYTES, pageBytes)
                                        : pageBytes);
                if (hashes.length + page.names().size() > seriesMax || !addNew(page.names())) {
                    return false;
                }
            } while (page.more());
        }
        return true;
    }

    /**
     * @param before null for the first
     */
    private Page<SeriesKey> next(ShardSource shard, Page<SeriesKey> before, long bytes) {
        SeriesKey after = before == null ? null : Iterables.getLast(before.names());
        NameQuestion.Series question =
                new NameQuestion.Series(read.series(), new Page.Wanted<>(after, bytes));
        return shards.ask(shard, read.inTime(question, List.of(shard)));
    }

    /** False if the group of one of them seems to have another series. */
    private boolean addNew(List<SeriesKey> series) {
        Function<SeriesKey, GroupKey> groupOf = GroupKey.by(tags);
        int at = hashes.length;
        hashes = Arrays.copyOf(hashes, at + series.size());
        for (SeriesKey key : series) {
            byte[] group = groupOf.apply(key).bytes();
            hashes[at++] = SeriesSketch.hash(group, 0, group.length);
        }
        Arrays.sort(hashes);
        return IntStream.range(1, hashes.length).noneMatch(i -> hashes[i] == hashes[i - 1]);
    }
}
