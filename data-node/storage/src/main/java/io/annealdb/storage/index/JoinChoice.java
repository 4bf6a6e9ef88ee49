package io.annealdb.storage.index;

/**
 * Chooses between adding the tag values of measurements one by one and a {@link MeasurementJoin}.
 * The first way ends when the page is full, whereas a join passes over all series for each page. So
 * the first measurements are added one by one, as a sample. For one use.
 */
final class JoinChoice {
    /** The sample costs one part in so many of a join. */
    private static final int SAMPLE_SHARE = 8;

    private final FirstValues page;
    private final double fillBefore;

    private long joinCost;
    private long budget;
    private boolean sampled;
    private long cost;
    private int added;

    /**
     * @param separateCost of all measurements one by one, at most
     */
    JoinChoice(FirstValues page, long separateCost, long joinCost) {
        boolean mayJoin = joinCost < separateCost;
        this.page = page;
        this.joinCost = joinCost;
        this.fillBefore = mayJoin ? page.fill() : 0;
        this.budget = mayJoin ? Math.ceilDiv(joinCost, SAMPLE_SHARE) : Long.MAX_VALUE;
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
        long fillingCost =
                joinCost + Math.min(page.capacity(), Integer.MAX_VALUE) * SubsetNames.KEY_COST;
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
        return cost * measurements > joinCost * added;
    }
}
