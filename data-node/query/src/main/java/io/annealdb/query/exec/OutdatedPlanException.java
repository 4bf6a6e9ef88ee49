package io.annealdb.query.exec;

/** Shards have other names than a statement was planned with: it has to be planned again. */
public final class OutdatedPlanException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutdatedPlanException() {
        super("shards have other names than before", null, false, false);
    }
}
