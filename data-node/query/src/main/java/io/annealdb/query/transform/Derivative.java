package io.annealdb.query.transform;

/** The rise from value to value per unit of time; of values of one time the first counts. */
final class Derivative implements Transformation {
    private final double unitNs;
    private final boolean whole;
    private final boolean nonNegative;
    private final boolean ascending;
    private boolean any;
    private long lastTime;
    private long last;

    Derivative(long unitNs, boolean whole, boolean nonNegative, boolean ascending) {
        this.unitNs = unitNs;
        this.whole = whole;
        this.nonNegative = nonNegative;
        this.ascending = ascending;
    }

    @Override
    public void add(long time, long bits, Output out) {
        if (any && time == lastTime) {
            return;
        }
        if (any) {
            double rise = Difference.between(last, bits, whole);
            long span = ascending ? time - lastTime : lastTime - time;
            if (!nonNegative || !(rise < 0)) { // NaN stays
                out.giveFloat(time, rise / (span / unitNs));
            }
        }
        any = true;
        lastTime = time;
        last = bits;
    }
}
