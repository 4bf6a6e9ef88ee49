package io.annealdb.query.partial;

/**
 * A state that keeps the values of its buckets, unless a pass lets a shard leave some out. Its
 * {@link #valueBytes} are all that it takes. A class for the reason that {@link PortablePartial} is
 * one.
 */
public abstract class ValuePartial implements PartialAggregate {
    /** Whether some bucket does not have all its values. */
    public abstract boolean isThinned();

    /** What {@link #send} has to read; more than any message holds if it cannot. */
    public abstract long bytesOnDisk(int slot);

    /** Leaves a bucket that has values to the next pass. */
    public abstract void lose(int slot);
}
