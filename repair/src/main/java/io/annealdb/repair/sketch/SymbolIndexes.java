package io.annealdb.repair.sketch;

import io.annealdb.points.digest.ItemHash;

/**
 * The symbols that an item is added to, ascending: 0 first, then symbol n with probability 1 / (1 +
 * n/2), by chance that the item itself seeds.
 *
 * <p>The chance that none of the g symbols after i is hit is the product of n / (n + 2) for n in
 * {@code (i, i + g]}, which comes to {@code (i + 1)(i + 2) / ((i + g + 1)(i + g + 2))}. So the next
 * one is the least j with {@code (j + 1)(j + 2) >= (i + 1)(i + 2) / u}, u uniform in (0, 1]; only
 * operations that IEEE 754 rounds alike everywhere are used.
 */
final class SymbolIndexes {
    private static final long STEP = 0x9E3779B97F4A7C15L;
    private static final double TO_UNIT = 0x1p-53;

    private SymbolIndexes() {}

    /**
     * The next symbol of an item; beyond {@link Integer#MAX_VALUE} it stays there.
     *
     * @param step 1 for the one after symbol 0, and so on
     * @param index that of the step before
     */
    static int next(long item, int step, int index) {
        double unit = ((ItemHash.mix(item + step * STEP) >>> 11) + 1) * TO_UNIT;
        double wanted = (index + 1.0) * (index + 2.0) / unit;
        double next = Math.ceil(Math.sqrt(wanted + 0.25) - 1.5);
        return (int) Math.min(Integer.MAX_VALUE, Math.max(index + 1.0, next));
    }
}
