package io.annealdb.query.transform;

import io.annealdb.query.Holding;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** Makes transformations by the names of their functions. */
public final class Transformations {
    private static final long NS_PER_S = 1_000_000_000L;

    /** More values than a group can have: a longer window makes no difference. */
    private static final long WINDOW_MAX = 1 << 29;

    private Transformations() {}

    /**
     * What of the statement a transformation needs to know.
     *
     * @param interval ns of GROUP BY time(), 0 without
     * @param bucket the start of the bucket that a time is in
     * @param bucketEnd the first time behind it
     * @param holding for those that keep values or work for long
     */
    public record Grouping(
            long interval,
            boolean ascending,
            LongUnaryOperator bucket,
            LongUnaryOperator bucketEnd,
            Holding holding) {}

    /**
     * @param parameters the arguments behind the first: Long, Double or String; durations in ns
     * @param whole whether the values are whole numbers
     */
    public static Transformation of(
            String function, List<Object> parameters, boolean whole, Grouping grouping) {
        return switch (function) {
            case "derivative", "non_negative_derivative" -> {
                long perBucket = grouping.interval() > 0 ? grouping.interval() : NS_PER_S;
                yield new Derivative(
                        first(parameters, perBucket),
                        whole,
                        function.startsWith("non_negative"),
                        grouping.ascending());
            }
            case "difference", "non_negative_difference" ->
                    new Difference(whole, function.startsWith("non_negative"));
            case "cumulative_sum" -> new CumulativeSum(whole);
            case "moving_average" -> new MovingAverage(window(parameters.get(0)), whole);
            case "elapsed" -> new Elapsed(first(parameters, 1));
            case "integral" -> new Integral(first(parameters, NS_PER_S), whole, grouping);
            case "holt_winters", "holt_winters_with_fit" ->
                    new HoltWinters(
                            (Long) parameters.get(0),
                            (Long) parameters.get(1),
                            function.endsWith("with_fit"),
                            whole,
                            grouping.interval(),
                            grouping.holding());
            default -> HeldIndicator.of(function, parameters, whole);
        };
    }

    /**
     * At how many of the times that have a value a function gives no result, at most; {@link
     * Long#MAX_VALUE} where that is not known.
     */
    public static long timesWithoutResult(String function, List<Object> parameters) {
        return switch (function) {
            case "cumulative_sum" -> 0;
            case "derivative", "difference", "elapsed" -> 1;
            case "moving_average" -> window(parameters.get(0)) - 1;
            default -> Long.MAX_VALUE;
        };
    }

    static double asFloat(long bits, boolean whole) {
        return whole ? bits : Double.longBitsToDouble(bits);
    }

    static int window(Object parameter) {
        return (int) Math.min(WINDOW_MAX, (Long) parameter);
    }

    private static long first(List<Object> parameters, long otherwise) {
        return parameters.isEmpty() ? otherwise : (Long) parameters.get(0);
    }
}
