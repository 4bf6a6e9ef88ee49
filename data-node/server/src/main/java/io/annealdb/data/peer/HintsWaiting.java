package io.annealdb.data.peer;

import java.util.Set;

/**
 * How much one node still holds for another.
 *
 * @param debts all that it knows of and no hint will pay, on whatever owner
 */
public record HintsWaiting(long bytes, long points, Set<OwedCopy> debts) {
    public HintsWaiting(long bytes, long points) {
        this(bytes, points, Set.of());
    }

    public HintsWaiting with(Set<OwedCopy> owed) {
        return new HintsWaiting(bytes, points, owed);
    }

    /** Whether no hint waits. */
    public boolean none() {
        return bytes == 0 && points == 0;
    }
}
