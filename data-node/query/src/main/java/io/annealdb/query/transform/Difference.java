package io.annealdb.query.transform;

/** The difference of each value from the one before it; of values of one time the first counts. */
final class Difference implements Transformation {
    private final boolean whole;
    private final boolean nonNegative;
    private boolean any;
    private long lastTime;
    private long last;

    Difference(boolean whole, boolean nonNegative) {
        this.whole = whole;
        this.nonNegative = nonNegative;
    }

    @Override
    public void add(long time, long bits, Output out) {
        if (any && time == lastTime) {
            return;
        }
        if (any) {
            double rise = between(last, bits, whole);
            if (!nonNegative || !(rise < 0)) { // NaN stays
                out.give(time, whole ? bits - last : Double.doubleToRawLongBits(rise));
            }
        }
        any = true;
        lastTime = time;
        last = bits;
    }

    /** Of whole numbers it is reckoned whole, and wraps. */
    static double between(long from, long to, boolean whole) {
        return whole
                ? (double) (to - from)
                : Double.longBitsToDouble(to) - Double.longBitsToDouble(from);
    }
}
