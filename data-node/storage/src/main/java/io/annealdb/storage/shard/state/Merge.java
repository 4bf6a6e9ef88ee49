package io.annealdb.storage.shard.state;

/** What is to be merged of a shard's files; a later one does all that an earlier one would. */
public enum Merge {
    /** Some, until they are few. */
    SOME,

    /** All, if that is cheap. */
    ALIKE,

    /** All; settled deletes go. */
    FULL
}
