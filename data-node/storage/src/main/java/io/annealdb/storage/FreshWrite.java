package io.annealdb.storage;

import io.annealdb.points.Rows;

/**
 * Rows that a client waits for, all under one stamp.
 *
 * @param retry whether the stamp is above what this copy has answered to an earlier attempt: what
 *     has a higher one was written meanwhile, and does not shadow them (rules.md S3)
 */
public record FreshWrite(Rows rows, boolean retry) {
    public static FreshWrite first(Rows rows) {
        return new FreshWrite(rows, false);
    }
}
