package io.annealdb.storage.block;

/**
 * What one or more block files wait for, to get the side file with the numbers of their series.
 *
 * @param dueAt the {@link SeriesNumbering#storedEnd} from which on one of them can be written
 * @param series about so many keys are looked up when these files are read without it
 */
public record PendingIndex(int dueAt, long series) {
    public static final PendingIndex NONE = new PendingIndex(Integer.MAX_VALUE, 0);

    public PendingIndex plus(PendingIndex other) {
        return other.series == 0
                ? this
                : new PendingIndex(Math.min(dueAt, other.dueAt), series + other.series);
    }

    public boolean isDue(int storedEnd) {
        return series > 0 && dueAt <= storedEnd;
    }
}
