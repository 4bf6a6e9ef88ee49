package io.annealdb.query.transform;

/** One function over one sequence of values. For one thread. */
public interface Transformation {
    /** Where results go, in the order of the values. */
    @FunctionalInterface
    interface Output {
        /**
         * @param bits an integer or the bits of a float, as the function's type says
         */
        void give(long time, long bits);

        default void giveFloat(long time, double value) {
            give(time, Double.doubleToRawLongBits(value));
        }
    }

    /**
     * Takes the next value in.
     *
     * @param time ns; not before the last one in the statement's order
     * @param bits an integer or the bits of a float; for elapsed anything
     */
    void add(long time, long bits, Output out);

    /**
     * Says that there are no more values.
     *
     * @return whether it has more to give than it gave now: then it is asked again
     */
    default boolean end(Output out) {
        return false;
    }
}
