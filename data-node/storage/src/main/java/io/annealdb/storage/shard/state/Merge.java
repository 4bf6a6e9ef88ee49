package io.annealdb.storage.shard.state;

/** What is to be merged of a shard's files; of two that wait, the later constant is run. */
public enum Merge {
    /** Some, until they are few. */
    SOME,

    /** All, if that is cheap. */
    ALIKE,
    /** Some, and each file that has many dropped series. */
    DROPPED,

    /** All; settled deletes go. */
    FULL;

    /** Whether it can take hours. */
    public boolean isLong() {
        return compareTo(DROPPED) >= 0;
    }
}
