package io.annealdb.query.transform;

import io.annealdb.query.HeldBytes;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.plan.Powers;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * Forecasts values by Holt and Winters' damped multiplicative method, its parameters fitted to the
 * values by {@link NelderMead}. Keeps all values until the end.
 */
final class HoltWinters implements Transformation {
    private static final double FIRST_WEIGHT = 0.5;
    private static final double EPSILON = 1e-4;

    /** Each of the four parameters is tried from these starts. */
    private static final double[] GUESSES = {0.3, 0.7};

    /** What stands where in the parameters; seasons follow. */
    private static final int PHI = 3;

    private static final int LEVEL = 4;
    private static final int TREND = 5;
    private static final int SEASONS = 6;

    /** Longer ones would take hours, and a simplex of gigabytes. */
    private static final int SEASON_MAX = 2_500;

    /** Values of a forecast that are made at once. */
    private static final int PORTION = 1_000;

    /** Heap of a {@link Point} in the list. */
    private static final int POINT_BYTES = 36;

    private record Point(long time, double value) {}

    private final long horizon;
    private final int season;
    private final boolean withFit;
    private final boolean whole;
    private final long interval;
    private final Holding holding;
    private final HeldBytes held;
    private final ArrayList<Point> points = new ArrayList<>();
    private double[] known;
    private Course forecast;
    private long nextTime;
    private long left; // of the forecast

    /**
     * @param horizon how many values to forecast
     * @param season how many values a season has; below 2 there are no seasons
     * @param withFit whether the fitted values are given too
     * @param interval ns from value to value, positive
     * @param holding counts the values until the parameters are fitted
     */
    HoltWinters(
            long horizon,
            long season,
            boolean withFit,
            boolean whole,
            long interval,
            Holding holding) {
        this.horizon = horizon;
        this.season = season < 2 ? 0 : (int) Math.min(Integer.MAX_VALUE, season);
        this.withFit = withFit;
        this.whole = whole;
        this.interval = interval;
        this.holding = holding;
        this.held = new HeldBytes(holding);
    }

    @Override
    public void add(long time, long bits, Output out) {
        points.add(new Point(time, Transformations.asFloat(bits, whole)));
        held.are((long) POINT_BYTES * points.size());
    }

    /** However far a forecast goes, it is made as it is asked for. */
    @Override
    public boolean end(Output out) {
        if (forecast == null) {
            boolean begun = begin();
            points.clear();
            points.trimToSize();
            known = null;
            held.release();
            if (!begun) {
                return false;
            }
        }
        holding.accept(0);
        for (int i = 0; i < PORTION && left > 0; i++) {
            double value = forecast.next();
            if (!Double.isNaN(value)) {
                out.giveFloat(nextTime, value);
            }
            nextTime += interval;
            left--;
        }
        return left > 0;
    }

    /** False if there are too few values to learn from. */
    private boolean begin() {
        if (points.size() < 2 || points.size() < season) {
            return false;
        }
        long first = points.get(0).time();
        long last = points.getLast().time();
        long intervals = (rounded(last) - rounded(first)) / interval;
        if (intervals <= 0 || intervals + 1 < season) {
            return false;
        }
        if (season > SEASON_MAX) {
            throw new QueryException(
                    "holt_winters takes seasons of at most " + SEASON_MAX + ", got " + season);
        }
        known = evenly(intervals + 1);
        forecast = new Course(fitted());
        left = Math.min(horizon, (Long.MAX_VALUE - known.length - Math.max(0, last)) / interval);
        if (withFit) {
            nextTime = first;
            left += known.length;
        } else {
            nextTime = last + interval;
            for (int i = 0; i < known.length; i++) {
                forecast.next();
            }
        }
        return true;
    }

    private long rounded(long time) {
        return time % interval > interval / 2
                ? (time / interval + 1) * interval
                : time / interval * interval;
    }

    /** One value an interval; NaN where none is known. */
    private double[] evenly(long count) {
        if (count > QueryLimits.BUCKETS_MAX) {
            throw QueryException.overLimit(
                    "max-select-buckets limit exceeded: ("
                            + count
                            + "/"
                            + QueryLimits.BUCKETS_MAX
                            + ")");
        }
        long simplex = (SEASONS + season + 1L) * (SEASONS + season);
        held.are((long) POINT_BYTES * points.size() + Double.BYTES * (count + simplex));
        double[] out = new double[(int) count];
        Arrays.fill(out, Double.NaN);
        long first = rounded(points.get(0).time());
        long at = Long.MIN_VALUE;
        for (Point point : points) {
            long time = rounded(point.time());
            if (time > at) {
                out[(int) ((time - first) / interval)] = point.value();
                at = time;
            }
        }
        return out;
    }

    private double[] fitted() {
        double[] start = new double[SEASONS + season];
        start[LEVEL] = firstLevel();
        start[TREND] = firstTrend();
        for (int i = 0; i < season; i++) {
            start[SEASONS + i] = Double.isNaN(known[i]) ? 0 : known[i] / start[LEVEL];
        }
        NelderMead.Minimum best = null;
        for (int guess = 0; guess < 16; guess++) {
            for (int i = 0; i < 4; i++) {
                start[i] = GUESSES[guess >> (3 - i) & 1];
            }
            NelderMead.Minimum found = NelderMead.minimum(this::squaredError, start, EPSILON);
            best = best == null || found.value() < best.value() ? found : best;
        }
        return best.at();
    }

    private double firstLevel() {
        if (season == 0) {
            return FIRST_WEIGHT * known[0];
        }
        double level = 0;
        for (int i = 0; i < season; i++) {
            level += Double.isNaN(known[i]) ? 0 : 1.0 / season * known[i];
        }
        return level;
    }

    private double firstTrend() {
        if (season == 0) {
            return Double.isNaN(known[1]) ? 0 : FIRST_WEIGHT * (known[1] - known[0]);
        }
        double trend = 0;
        for (int i = 0; i < season && season + i < known.length; i++) {
            double rise = known[season + i] - known[i];
            trend += Double.isNaN(rise) ? 0 : 1.0 / ((double) season * season) * rise;
        }
        return trend;
    }

    private double squaredError(double[] parameters) {
        holding.accept(0);
        Course course = new Course(parameters);
        double sum = 0;
        for (double value : known) {
            double error = course.next() - value;
            if (!Double.isNaN(value)) {
                sum += Double.isNaN(error) ? Double.POSITIVE_INFINITY : error * error;
            }
        }
        return sum;
    }

    /**
     * The values that the parameters lead to, one after another. Constrains the parameters and
     * carries the seasons on in place, as the fit expects.
     */
    private final class Course {
        private final double[] parameters;
        private double level;
        private double trend;
        private double damping;
        private double value = known[0];
        private long t;

        Course(double[] parameters) {
            for (int i = 0; i <= PHI; i++) {
                parameters[i] = Math.max(0, Math.min(1, parameters[i]));
            }
            this.parameters = parameters;
            this.level = parameters[LEVEL];
            this.trend = parameters[TREND];
            this.damping = parameters[PHI];
        }

        double next() {
            if (t++ > 0) {
                step(t - 1);
            }
            return value;
        }

        private void step(long t) {
            double alpha = parameters[0];
            double beta = parameters[1];
            double gamma = parameters[2];
            double phi = parameters[PHI];
            double before = 1;
            double ahead = 1;
            int here = 0;
            if (season > 0) {
                here = SEASONS + (int) ((2 * t - 2) % season);
                before = parameters[here];
                ahead = parameters[SEASONS + (int) ((2 * t - 2 + t % season) % season)];
            }
            double damped = level + phi * trend;
            double nextLevel = alpha * (value / before) + (1 - alpha) * damped;
            double nextTrend = beta * (nextLevel - level) + (1 - beta) * phi * trend;
            double nextSeason = gamma * (value / damped) + (1 - gamma) * before;
            value = (nextLevel + damping * nextTrend) * ahead;
            level = nextLevel;
            trend = nextTrend;
            damping += Powers.of(phi, t); // the fit magnifies a difference in the last digit
            if (season > 0) {
                parameters[here] = nextSeason;
            }
        }
    }
}
