package io.annealdb.query.transform;

/** The sum of all values so far. */
final class CumulativeSum implements Transformation {
    private final boolean whole;
    private long wholeSum;
    private double sum;

    CumulativeSum(boolean whole) {
        this.whole = whole;
    }

    @Override
    public void add(long time, long bits, Output out) {
        if (whole) {
            wholeSum += bits;
            out.give(time, wholeSum);
        } else {
            sum += Double.longBitsToDouble(bits);
            out.giveFloat(time, sum);
        }
    }
}
