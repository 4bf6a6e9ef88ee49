package io.annealdb.query.exec;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** How many series each group of a question has in a shard, by their keys alone. Never changed. */
final class GroupCensus {
    /** Each takes eight bytes. */
    static final int SERIES_MAX = 1 << 17;

    private static final int PAGE_BYTES = 256 << 10;
    private static final HashFunction HASH = Hashing.farmHashFingerprint64();

    /** Of the group of each series, ascending. */
    private final long[] hashes;

    private final int groups;

    private GroupCensus(long[] hashes) {
        Arrays.sort(hashes);
        int different = 0;
        for (int at = 0; at < hashes.length; at++) {
            different += at == 0 || hashes[at - 1] != hashes[at] ? 1 : 0;
        }
        this.hashes = hashes;
        this.groups = different;
    }

    /**
     * @param useful whether counting goes on; asked after each page of keys
     * @return empty if it does not, or the series are too many
     */
    static Optional<GroupCensus> of(
            TotalsQuestion question, ShardContent copy, Predicate<GroupCensus> useful) {
        Aggregation what = question.what();
        NameSource names = copy.namesAround(what.firstTime(), what.lastTime());
        Function<SeriesKey, GroupKey> groupOf = GroupKey.by(what.tags());
        long[] hashes = {};
        SeriesKey after = null;
        while (hashes.length <= SERIES_MAX) {
            Page<SeriesKey> page =
                    names.series(question.series(), new Page.Wanted<>(after, PAGE_BYTES));
            int size = hashes.length;
            hashes = Arrays.copyOf(hashes, size + page.names().size());
            for (SeriesKey series : page.names()) {
                hashes[size++] = hash(groupOf.apply(series));
                after = series;
            }
            Optional<GroupCensus> census = Optional.of(new GroupCensus(hashes)).filter(useful);
            if (census.isEmpty() || !page.more()) {
                return census;
            }
        }
        return Optional.empty();
    }

    /** Not negative, and less than the greatest long. */
    private static long hash(GroupKey group) {
        return HASH.hashBytes(group.bytes()).asLong() >>> 2;
    }

    int groups() {
        return groups;
    }

    boolean hasOneSeriesAGroup() {
        return groups == hashes.length;
    }

    int seriesOf(GroupKey group) {
        long hash = hash(group);
        return countBelow(hash + 1) - countBelow(hash);
    }

    private int countBelow(long hash) {
        int from = 0;
        int to = hashes.length;
        while (from < to) {
            int middle = from + to >>> 1;
            if (hashes[middle] < hash) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }
}
