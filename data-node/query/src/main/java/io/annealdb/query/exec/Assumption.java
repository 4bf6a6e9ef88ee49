package io.annealdb.query.exec;

/** What a plan takes some shards to have, since they had it before. For one statement. */
interface Assumption {
    /** Asks the shards what they have. */
    Inquiry<?> check();

    /** Whether they have what was assumed; once, when all have answered. */
    boolean holds();
}
