package io.annealdb.query.exec;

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
                first || pass.picks()
                        ? copy.estimate(question.scan(), GroupCensus.SERIES_MAX).orElse(null)
                        : null;
        if (size == null) {
            return new Plan(() -> steps(false, Double.POSITIVE_INFINITY, Optional.empty()));
        }
        QuantileLoad load =
                new QuantileLoad(
                        size,
                        pass.picksDistinct() ? question.what().valueCalls().length : calls.length,
                        Math.max(1, pass.shardBuckets()),
                        spill().bytesInMemory());
        boolean picks = picks(copy, load);
        if (picks) {
            allowDisk();
        }
        Optional<EarlyThinning.Way> early =
                first && !picks ? new EarlyThinning(question, load).choose(copy) : Optional.empty();
        if (early.orElse(null) instanceof EarlyThinning.Tails tails) {
            allowDisk();
            return new Plan(
                    tails.partsMax(),
                    () ->
                            List.of(
                                    new QuantileTails(
                                            pass.tails(), calls, tails.outlook(), spill())));
        }
        Optional<LongLists> sampled = early.map(way -> ((EarlyThinning.Samples) way).lists());
        return new Plan(() -> steps(picks, load.bucketRows(), sampled));
    }

    private List<QuantileThinning> steps(
            boolean picks, double bucketRows, Optional<LongLists> early) {
        List<QuantileThinning> steps = new ArrayList<>(narrowing(question));
        if (picks) {
            steps.add(
                    new ResultPicking(pass, question.what().valueCalls(), spill().bytesInMemory()));
        }
        int listedMin = pass.sampled().listedMin();
        if (listedMin > 0) {
            steps.add(new QuantileSampling(calls, listedMin, bucketRows, early, this::allowDisk));
        }
        return steps;
    }

    private boolean picks(ShardContent copy, QuantileLoad load) {
        ScanEstimate size = load.size();
        int bucketRowsMin = pass.picksDistinct() ? 0 : QuantileLoad.BUCKET_ROWS_MIN;
        return pass.picks()
                && size.series() >= SERIES_MIN
                && load.bucketRows() >= (double) bucketRowsMin * size.series()
                && size.rows() <= load.rowsInMemory() * size.series()
                && GroupCensus.of(question, copy, GroupCensus::hasOneSeriesAGroup).isPresent();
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
