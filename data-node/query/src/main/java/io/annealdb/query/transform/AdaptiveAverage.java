package io.annealdb.query.transform;

/** Kaufman's average: it follows values the closer the more straight their way is. */
final class AdaptiveAverage implements Indicator {

    private static final double SLOWEST = 2.0 / (30 + 1);

    /** From there to the fastest weight, 2 / (2 + 1); rounded once, as a constant of Go is. */
    private static final double RANGE = 56.0 / 93;

    private final Efficiency efficiency;
    private double last;

    AdaptiveAverage(int period) {
        this.efficiency = new Efficiency(period);
    }

    @Override
    public double next(double value) {
        if (!efficiency.isWarm()) {
            last = efficiency.last();
        }
        double ratio = efficiency.next(value);
        double weight = Math.pow(ratio * RANGE + SLOWEST, 2);
        last += weight * (value - last);
        return last;
    }

    @Override
    public int warmCount() {
        return efficiency.warmCount();
    }
}
