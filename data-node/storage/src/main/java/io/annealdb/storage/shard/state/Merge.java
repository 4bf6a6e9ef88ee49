package io.annealdb.storage.shard.state;

/** What is to be merged of a shard's files; of two that wait, the later constant is run. */
public enum Merge {
    /** Some, until they are few. */
    SOME,

    /** The same, and each file that has many dropped series. */
    DROPPED,

    /** All, if that is cheap. */
    ALIKE,

    /** All; settled deletes go. */
    FULL
}
