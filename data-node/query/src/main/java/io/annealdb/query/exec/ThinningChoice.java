package io.annealdb.query.exec;

import com.google.common.primitives.Doubles;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.LongLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What a shard does of all that a {@link QuantilePass} allows. */
final class ThinningChoice {
    /** Among fewer series it may be chance that no two of a group are in this shard. */
    private static final int SERIES_MIN = 16;

    /** Of a bucket; fewer are sent in less time than some are left out. */
    private static final int BUCKET_ROWS_MIN = 16;

    /** With its share of a bucket, and room to grow. */
    private static final int LISTED_VALUE_BYTES = 12;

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

    /**
     * @param partsMax each part of the scan may hold as much as all together
     * @param steps makes those of one part
     */
    record Plan(int partsMax, Supplier<List<QuantileThinning>> steps) {
        private static final Plan NONE = new Plan(List::of);

        Plan(Supplier<List<QuantileThinning>> steps) {
            this(Integer.MAX_VALUE, steps);
        }
    }

    private final TotalsQuestion question;
    private final QuantilePass pass;
    private final int[] calls;
    private final Holding holding;

    private ThinningChoice(TotalsQuestion question, Holding holding) {
        this.question = question;
        this.pass = question.pass();
        this.calls = question.what().quantileCalls();
        this.holding = holding;
    }

    /** On the thread that reads the copy, before its parts are begun. */
    static Plan of(TotalsQuestion question, ShardContent copy, Holding holding) {
        return question.pass() == QuantilePass.WHOLE
                ? Plan.NONE
                : new ThinningChoice(question, holding).plan(copy);
    }

    /** The only step for rows that another node has sent: none of them is to come twice. */
    static List<QuantileThinning> narrowing(TotalsQuestion question) {
        return question.pass().ranges().stream()
                .<QuantileThinning>map(
                        ranges -> new QuantileNarrowing(ranges, question.what().quantileCalls()))
                .toList();
    }

    private Plan plan(ShardContent copy) {
        if (pass.ranges().isPresent()) {
            allowDisk();
        }
        boolean first = pass.sampled().listedMin() > 0;
        ScanEstimate size =
                first || pass.picked().size() > 0
                        ? copy.estimate(question.scan(), GroupCensus.SERIES_MAX).orElse(null)
                        : null;
        if (size == null) {
            return new Plan(() -> steps(false, Double.POSITIVE_INFINITY, Optional.empty()));
        }
        boolean picks = picks(copy, size);
        if (picks) {
            allowDisk();
        }
        Optional<Plan> special = first && !picks ? ofManyBuckets(copy, size) : Optional.empty();
        return special.orElse(new Plan(() -> steps(picks, bucketRows(size), Optional.empty())));
    }

    private List<QuantileThinning> steps(
            boolean picks, double bucketRows, Optional<LongLists> early) {
        List<QuantileThinning> steps = new ArrayList<>(narrowing(question));
        if (picks) {
            steps.add(new QuantilePicking(pass.picked(), calls, spill().bytesInMemory()));
        }
        int listedMin = pass.sampled().listedMin();
        if (listedMin > 0) {
            steps.add(new QuantileSampling(calls, listedMin, bucketRows, early, this::allowDisk));
        }
        return steps;
    }

    private boolean picks(ShardContent copy, ScanEstimate size) {
        return pass.picked().size() > 0
                && size.series() >= SERIES_MIN
                && bucketRows(size) >= BUCKET_ROWS_MIN * size.series()
                && size.rows() <= rowsInMemory() * size.series()
                && GroupCensus.of(question, copy, GroupCensus::hasOneSeriesAGroup).isPresent();
    }

    /** Tails or early samples; empty if neither pays. */
    private Optional<Plan> ofManyBuckets(ShardContent copy, ScanEstimate size) {
        double groupsMax = Math.max(tailGroupsMax(size), sampledGroupsMax(size));
        if (groupsMax < 1 || !QuantileSampling.isLarge(size, calls.length)) {
            return Optional.empty();
        }
        // Where the first keys are of few groups, these have long lists whatever follows.
        return GroupCensus.of(
                        question,
                        copy,
                        some -> some.groups() <= groupsMax && !hasFewLongLists(size, some))
                .flatMap(census -> tails(size, census).or(() -> earlySamples(size, census)));
    }

    /**
     * Whether they are long before memory is full: then they are counted or sampled as they are.
     */
    private boolean hasFewLongLists(ScanEstimate size, GroupCensus census) {
        double listed = buckets(census) * pass.sampled().listedMin() * TotalsScan.VALUE_PARTS_MAX;
        return listed <= Math.min(size.rows(), rowsInMemory());
    }

    private double tailGroupsMax(ScanEstimate size) {
        double share = pass.tails().keptShare(size.series());
        boolean possible =
                share <= TAIL_SHARE_MAX
                        && share * size.rows() <= QuantileTails.MEMORY_FACTOR * rowsInMemory()
                        && !Cells.areFew(0, question.what().calls().size()); // all are dense
        return possible ? bucketRows(size) / BUCKET_ROWS_MIN : 0;
    }

    private Optional<Plan> tails(ScanEstimate size, GroupCensus census) {
        double share = pass.tails().keptShare((double) size.series() / census.groups());
        double heldByPart = share * size.rows() + TAIL_BUCKET_VALUES * buckets(census);
        int partsMax = (int) (QuantileTails.MEMORY_FACTOR * rowsInMemory() / heldByPart);
        if (census.groups() > tailGroupsMax(size) || share > TAIL_SHARE_MAX || partsMax < 1) {
            return Optional.empty();
        }
        allowDisk();
        QuantileTails.Outlook outlook =
                new QuantileTails.Outlook(
                        census, bucketRows(size) / size.series(), uncounted(size, census));
        Supplier<QuantileThinning> step =
                () -> new QuantileTails(pass.tails(), calls, outlook, spill());
        return Optional.of(new Plan(partsMax, () -> List.of(step.get())));
    }

    private double sampledGroupsMax(ScanEstimate size) {
        double withLongLists = bucketRows(size) / EARLY_SAMPLE_FACTOR / pass.sampled().listedMin();
        return size.rows() > EARLY_MEMORY_FACTOR * rowsInMemory()
                ? Math.min(pass.sampled().groupsMax(), withLongLists)
                : 0;
    }

    private Optional<Plan> earlySamples(ScanEstimate size, GroupCensus census) {
        Optional<LongLists> lists = Optional.of(uncounted(size, census));
        return census.groups() <= sampledGroupsMax(size)
                ? Optional.of(new Plan(() -> steps(false, bucketRows(size), lists)))
                : Optional.empty();
    }

    /** Values are listed before they are counted, and these lists must fit too. */
    private LongLists uncounted(ScanEstimate size, GroupCensus census) {
        double counters =
                Doubles.min(
                        (double) size.rows() / QuantileSampling.REPEATS_MIN,
                        rowsInMemory() / 2,
                        (double) COUNTERS_MAX / calls.length);
        return new LongLists(1, counters / buckets(census));
    }

    /** Of all groups together in one bucket of time, about. */
    private double bucketRows(ScanEstimate size) {
        return (double) size.rows() / Math.max(1, pass.shardBuckets());
    }

    private double buckets(GroupCensus census) {
        return (double) census.groups() * Math.max(1, pass.shardBuckets());
    }

    /** So many can be listed before lists go to disk. */
    private double rowsInMemory() {
        return (double) spill().bytesInMemory() / (LISTED_VALUE_BYTES * calls.length);
    }

    private Spill spill() {
        return holding instanceof BoundedHolding bounded
                ? bounded.withheldSpill()
                : holding.spill();
    }

    private void allowDisk() {
        if (holding instanceof BoundedHolding bounded) {
            bounded.liftWithDisk();
        }
    }
}
