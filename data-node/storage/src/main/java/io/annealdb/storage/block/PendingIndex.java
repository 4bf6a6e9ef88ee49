package io.annealdb.storage.block;

/**
 * What one or more block files wait for, to get the side file with the numbers of their series.
 *
 * @param dueAt the {@link SeriesNumbering#storedEnd} from which on a durable one can be written
 * @param series about so many keys are looked up when these files are read as they are
 */
public record PendingIndex(int dueAt, long series) {
    public static final PendingIndex NONE = new PendingIndex(Integer.MAX_VALUE, 0);

    public PendingIndex plus(PendingIndex other) {
        return other.equals(NONE)
                ? this
                : new PendingIndex(Math.min(dueAt, other.dueAt), series + other.series);
    }

    /**
     * @param provisionally whether a provisional one is wanted for files that have none
     */
    public boolean isDue(int storedEnd, boolean provisionally) {
        boolean durable = dueAt <= storedEnd && !equals(NONE);
        return durable || (provisionally && series > 0);
    }
}
