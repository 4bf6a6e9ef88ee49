package io.annealdb.query.transform;

/** The mean of the latest values, once there are enough of them. Keeps as many as its window. */
final class MovingAverage implements Transformation {
    private final LatestValues latest;
    private final boolean whole;
    private int size;
    private double sum;
    private long wholeSum;

    MovingAverage(int window, boolean whole) {
        this.latest = new LatestValues(window);
        this.whole = whole;
    }

    @Override
    public void add(long time, long bits, Output out) {
        int window = latest.window();
        size = Math.min(size + 1, window);
        if (whole) {
            wholeSum += bits - latest.push(bits);
        } else {
            double number = Double.longBitsToDouble(bits);
            sum -= latest.push(number);
            sum += number;
        }
        if (size == window) {
            out.giveFloat(time, (whole ? (double) wholeSum : sum) / window);
        }
    }
}
