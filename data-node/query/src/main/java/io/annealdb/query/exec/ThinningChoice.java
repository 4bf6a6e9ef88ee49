package io.annealdb.query.exec;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a shard does of all that a {@link QuantilePass} allows.
 *
 * @param picks whether its groups are single series, with enough values to pick from
 * @param bucketRows of all groups together in one bucket of time, about
 */
record ThinningChoice(Question.Totals question, boolean picks, double bucketRows) {
    /** Among fewer series it may be chance that no two of a group are in this shard. */
    private static final int SERIES_MIN = 16;

    /** Each takes eight bytes while groups are compared. */
    private static final int SERIES_MAX = 1 << 17;

    /** Of a series; fewer are sent in less time than they are picked from. */
    private static final int BUCKET_ROWS_MIN = 16;

    /** With its share of a bucket, and room to grow. */
    private static final int LISTED_VALUE_BYTES = 12;

    private static final int PAGE_BYTES = 256 << 10;
    private static final HashFunction HASH = Hashing.farmHashFingerprint64();

    /** On the thread that reads the copy, before its parts are begun. */
    static ThinningChoice of(Question.Totals question, ShardContent copy, Holding holding) {
        QuantilePass pass = question.pass();
        Optional<ScanEstimate> size =
                pass.sampledMin() > 0 || pass.picked().size() > 0
                        ? copy.estimate(question.scan(), SERIES_MAX)
                        : Optional.empty();
        if (size.isEmpty()) {
            return new ThinningChoice(question, false, Double.POSITIVE_INFINITY);
        }
        double bucketRows = (double) size.get().rows() / Math.max(1, pass.shardBuckets());
        boolean picks =
                pass.picked().size() > 0
                        && size.get().series() >= SERIES_MIN
                        && bucketRows >= BUCKET_ROWS_MIN * size.get().series()
                        && hasRoomForASeries(question.what(), size.get(), holding)
                        && hasOneSeriesAGroup(question, copy);
        return new ThinningChoice(question, picks, bucketRows);
    }

    /** For rows that another node has sent: none of them is to come twice. */
    static ThinningChoice ofSentRows(Question.Totals question) {
        return new ThinningChoice(question.in(question.pass().onlyRanges()), false, 0);
    }

    /** For one part of the scan. */
    List<QuantileThinning> steps(Holding holding) {
        QuantilePass pass = question.pass();
        if (pass == QuantilePass.WHOLE) {
            return List.of();
        }
        Runnable thinned =
                holding instanceof BoundedHolding bounded ? bounded::liftWithDisk : () -> {};
        if (picks || pass.ranges().isPresent()) {
            thinned.run();
        }
        int[] calls = question.what().quantileCalls();
        List<QuantileThinning> steps = new ArrayList<>();
        pass.ranges().ifPresent(ranges -> steps.add(new QuantileNarrowing(ranges, calls)));
        if (picks) {
            steps.add(new QuantilePicking(pass.picked(), calls, seriesBytesMax(holding)));
        }
        if (pass.sampledMin() > 0) {
            steps.add(new QuantileSampling(calls, pass.sampledMin(), bucketRows, thinned));
        }
        return steps;
    }

    private static boolean hasRoomForASeries(Aggregation what, ScanEstimate size, Holding holding) {
        double values = (double) size.rows() / size.series() * what.quantileCalls().length;
        return LISTED_VALUE_BYTES * values <= seriesBytesMax(holding);
    }

    private static long seriesBytesMax(Holding holding) {
        Spill spill =
                holding instanceof BoundedHolding bounded
                        ? bounded.withheldSpill()
                        : holding.spill();
        return spill.bytesInMemory();
    }

    private static boolean hasOneSeriesAGroup(Question.Totals question, ShardContent copy) {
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
                hashes[size++] = HASH.hashBytes(groupOf.apply(series).bytes()).asLong();
                after = series;
            }
            if (anyTwice(hashes)) {
                return false;
            }
            if (!page.more()) {
                return true;
            }
        }
        return false;
    }

    private static boolean anyTwice(long[] hashes) {
        Arrays.sort(hashes);
        for (int at = 1; at < hashes.length; at++) {
            if (hashes[at - 1] == hashes[at]) {
                return true;
            }
        }
        return false;
    }
}
