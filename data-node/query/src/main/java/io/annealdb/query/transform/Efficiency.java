package io.annealdb.query.transform;

/** Kaufman's ratio: how far the values have come, by the way they took. */
final class Efficiency implements Indicator {
    private final LatestValues values;
    private final LatestValues steps;
    private int count;
    private double last;
    private double way;

    Efficiency(int period) {
        this.values = new LatestValues(period);
        this.steps = new LatestValues(period);
    }

    @Override
    public double next(double value) {
        double distance = Math.abs(value - values.push(value));
        double step = Math.abs(value - last);
        way = way - steps.push(step) + step; // in this order for InfluxDB's last digit
        last = value;
        count = Math.min(count + 1, values.window() + 1);
        return distance == 0 || way == 0 ? 0 : distance / way;
    }

    boolean isWarm() {
        return count == values.window() + 1;
    }

    /** The value that came last; 0 before the first. */
    double last() {
        return last;
    }

    @Override
    public int warmCount() {
        return values.window();
    }
}
