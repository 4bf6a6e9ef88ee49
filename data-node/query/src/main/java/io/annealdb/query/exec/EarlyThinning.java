package io.annealdb.query.exec;

import com.google.common.primitives.Doubles;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.partial.LongLists;
import java.util.Optional;

/**
 * Whether a shard with many buckets leaves out values from their first rows on, since memory would
 * be full before any list is long.
 */
final class EarlyThinning {
    /** A bucket with a tail takes as much as so many values, beside those. */
    private static final int TAIL_BUCKET_VALUES = 20;

    /** A longer tail saves less than it takes to find it. */
    private static final double TAIL_SHARE_MAX = 0.5;

    /** Lists that are sampled before they are long have to become so many times that long. */
    private static final int EARLY_SAMPLE_FACTOR = 2;

    /** And all lists so many times what memory holds: fewer go through the disk in less time. */
    private static final int EARLY_MEMORY_FACTOR = 3;

    /** Of all buckets. More do not fit into a processor's cache: a second pass costs less. */
    private static final int COUNTERS_MAX = 1 << 20;

    sealed interface Way permits Tails, Samples {}

    /**
     * @param partsMax of the scan; each may hold the tails of all buckets
     */
    record Tails(int partsMax, QuantileTails.Outlook outlook) implements Way {}

    record Samples(LongLists lists) implements Way {}

    private final TotalsQuestion question;
    private final QuantilePass pass;
    private final QuantileLoad load;
    private final ScanEstimate size;

    EarlyThinning(TotalsQuestion question, QuantileLoad load) {
        this.question = question;
        this.pass = question.pass();
        this.load = load;
        this.size = load.size();
    }

    /** Empty if neither pays. */
    Optional<Way> choose(ShardContent copy) {
        double groupsMax = Math.max(tailGroupsMax(), sampledGroupsMax());
        if (groupsMax < 1 || !QuantileSampling.isLarge(size, load.calls())) {
            return Optional.empty();
        }
        // Where the first keys are of few groups, these have long lists whatever follows.
        return GroupCensus.of(
                        question,
                        copy,
                        some -> some.groups() <= groupsMax && !hasFewLongLists(some))
                .flatMap(census -> tails(census).or(() -> samples(census)));
    }

    /**
     * Whether they are long before memory is full: then they are counted or sampled as they are.
     */
    private boolean hasFewLongLists(GroupCensus census) {
        double listed =
                load.buckets(census) * pass.sampled().listedMin() * TotalsScan.VALUE_PARTS_MAX;
        return listed <= Math.min(size.rows(), load.rowsInMemory());
    }

    private double tailGroupsMax() {
        double share = pass.tails().keptShare(size.series());
        boolean possible =
                share <= TAIL_SHARE_MAX
                        && share * size.rows() <= QuantileTails.MEMORY_FACTOR * load.rowsInMemory()
                        && !Cells.areFew(0, question.what().calls().size()); // all are dense
        return possible ? load.bucketRows() / QuantileLoad.BUCKET_ROWS_MIN : 0;
    }

    private Optional<Way> tails(GroupCensus census) {
        double share = pass.tails().keptShare((double) size.series() / census.groups());
        double heldByPart = share * size.rows() + TAIL_BUCKET_VALUES * load.buckets(census);
        int partsMax = (int) (QuantileTails.MEMORY_FACTOR * load.rowsInMemory() / heldByPart);
        if (census.groups() > tailGroupsMax() || share > TAIL_SHARE_MAX || partsMax < 1) {
            return Optional.empty();
        }
        double seriesRows = load.bucketRows() / size.series();
        return Optional.of(
                new Tails(
                        partsMax,
                        new QuantileTails.Outlook(census, seriesRows, uncounted(census))));
    }

    private double sampledGroupsMax() {
        double withLongLists = load.bucketRows() / EARLY_SAMPLE_FACTOR / pass.sampled().listedMin();
        return size.rows() > EARLY_MEMORY_FACTOR * load.rowsInMemory()
                ? Math.min(pass.sampled().groupsMax(), withLongLists)
                : 0;
    }

    private Optional<Way> samples(GroupCensus census) {
        return census.groups() <= sampledGroupsMax()
                ? Optional.of(new Samples(uncounted(census)))
                : Optional.empty();
    }

    /** Values are listed before they are counted, and these lists must fit too. */
    private LongLists uncounted(GroupCensus census) {
        double counters =
                Doubles.min(
                        (double) size.rows() / QuantileSampling.REPEATS_MIN,
                        load.rowsInMemory() / 2,
                        (double) COUNTERS_MAX / load.calls());
        return new LongLists(1, counters / load.buckets(census));
    }
}
