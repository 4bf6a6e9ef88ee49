package io.annealdb.storage.index;

/**
 * Chooses between adding the tag values of measurements one by one and a {@link MeasurementJoin}.
 * The first way ends when the page is full, whereas a join passes over all series for each page. So
 * the first measurements are added one by one, as a sample. For one use.
 */
final class JoinChoice {
    /** The sample costs one part in so many of a join. */
    private static final int SAMPLE_SHARE = 8;

    /** A join for one part in so many of what the keys of a full page cost needs no sample. */
    private static final int CHEAP_SHARE = 2;

    private final FirstValues page;

    private double fillBefore;
    private long joinCost;
    private long budget;
    private boolean sampled;
    private long cost;
    private int added;

    /**
     * @param separateMin the cost of all measurements one by one, at least
     * @param separateMax and at most
     */
    JoinChoice(FirstValues page, long separateMin, long separateMax, long joinCost) {
        this.page = page;
        this.joinCost = joinCost;
        if (joinCost < Math.min(separateMin, keysCost(page) / CHEAP_SHARE)) {
            this.sampled = true;
        } else if (joinCost < separateMax) {
            this.fillBefore = page.fill();
            this.budget = Math.ceilDiv(joinCost, SAMPLE_SHARE);
        } else {
            this.budget = Long.MAX_VALUE;
        }
    }

    /** Of a key for each value that the page has room for. */
    private static long keysCost(FirstValues page) {
        return Math.min(page.capacity(), Integer.MAX_VALUE) * SubsetNames.KEY_COST;
    }

    /** After a measurement was added by itself. */
    void count(long measurementCost) {
        cost += measurementCost;
        added++;
        if (cost >= budget && !sampled) {
            sampled = true;
            weighSample();
        }
    }

    private void weighSample() {
        double fill = page.fill();
        // To fill the page, a join makes and sorts values for about what their keys would cost.
        long fillingCost = joinCost + keysCost(page);
        if (fill == 1 || cost * (1 - fill) < fillingCost * (fill - fillBefore)) {
            joinCost = fillingCost;
            budget += fill == 1 ? 0 : fillingCost;
        }
    }

    boolean addsNextByItself() {
        return cost < budget;
    }

    /** Whether so many more measurements cost more one by one. */
    boolean joins(int measurements) {
        return budget == 0 ? measurements > 0 : cost * measurements > joinCost * added;
    }
}
