package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.TimeRange;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.ReadTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * InfluxDB adds the floats of a subquery in order of time, shards add them series by series. The
 * last digit is the same if each bucket of each group has rows of one series in one shard alone.
 */
final class ExactSums {
    /** Of the keys that are listed to find that out: some thousand series. */
    private static final int KEY_BYTES_MAX = 1 << 20;

    /** Of less than this part of a shard group, rows are sent in about the time of a listing. */
    private static final int SHORT_SHARE = 16;

    /** So many mostly have points at the same times, which InfluxDB adds in an order of its own. */
    private static final int MANY_SERIES = 128;

    private ExactSums() {}

    /** Whether that is known to be so. */
    static boolean hold(OpenShards open, List<ShardSource> shards, TotalsQuestion question) {
        return isWorthListing(shards.get(0).times(), question.what())
                && hasBucketsWithinShardGroups(shards, question.what().times())
                && hasOneSeriesAGroup(open, shards, question);
    }

    /** Without GROUP BY tags it could hold only of a single series, which gains little. */
    private static boolean isWorthListing(TimeRange shardGroup, Aggregation what) {
        double read = (double) what.lastTime() - what.firstTime();
        return !what.tags().isEmpty()
                && read * SHORT_SHARE >= (double) shardGroup.end() - shardGroup.start();
    }

    /** Whether a node has so many series that the last digits are not worth their cost. */
    static boolean hasManySeries(
            OpenShards open, List<ShardSource> shards, SeriesPredicate series) {
        List<SeriesSketch> byNode = new ArrayList<>();
        open.askMerged(shards, new NameQuestion.SeriesCount(series, true), byNode::add);
        return Iterables.any(byNode, count -> count.estimate() >= MANY_SERIES);
    }

    /** Their times, in order. */
    static List<TimeRange> shardGroups(List<ShardSource> shards) {
        return shards.stream()
                .map(ShardSource::times)
                .distinct()
                .sorted(Comparator.comparingLong(TimeRange::start))
                .toList();
    }

    static boolean hasBucketsWithinShardGroups(List<ShardSource> shards, ReadTimes times) {
        List<TimeRange> groups = shardGroups(shards);
        for (int i = 1; i < groups.size(); i++) {
            if (times.interval() == 0
                    || times.bucket(groups.get(i).start()) < groups.get(i - 1).end()) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasOneSeriesAGroup(
            OpenShards open, List<ShardSource> shards, TotalsQuestion question) {
        List<String> tags = question.what().tags();
        // A node's page is that of all its shards together.
        int bytesOfShard = KEY_BYTES_MAX / shards.size() + 1;
        List<Page<SeriesKey>> pages = new ArrayList<>();
        open.askMerged(
                shards,
                new NameQuestion.Series(question.series(), new Page.Wanted<>(null, bytesOfShard)),
                pages::add);
        Function<SeriesKey, GroupKey> groupOf = GroupKey.by(tags);
        Map<GroupKey, SeriesKey> members = new HashMap<>();
        return Iterables.all(
                pages,
                page ->
                        !page.more()
                                && Iterables.all(
                                        page.names(),
                                        series ->
                                                series.equals(
                                                        members.computeIfAbsent(
                                                                groupOf.apply(series),
                                                                group -> series))));
    }
}
