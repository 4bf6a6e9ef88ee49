package io.annealdb.query;

/** A statement that cannot be answered; the message is the text that the client sees. */
public final class QueryException extends RuntimeException {
    private enum Kind {
        LASTING,
        PASSING,
        TOO_COSTLY,
        OVER_LIMIT
    }

    private final Kind kind;

    public QueryException(String message) {
        this(message, null, Kind.LASTING);
    }

    public QueryException(String message, Throwable cause) {
        this(message, cause, Kind.LASTING);
    }

    private QueryException(String message, Throwable cause, Kind kind) {
        super(message, cause);
        this.kind = kind;
    }

    /** For a trouble of the cluster that a retry may cure. */
    public static QueryException passing(String message, Throwable cause) {
        return new QueryException(message, cause, Kind.PASSING);
    }

    /** For a query that was ended since it took too long, or too much memory. */
    public static QueryException tooCostly(String message) {
        return new QueryException(message, null, Kind.TOO_COSTLY);
    }

    /** For more points, series or buckets than the operator allows. */
    public static QueryException overLimit(String message) {
        return new QueryException(message, null, Kind.OVER_LIMIT);
    }

    /** Whether the same statement may succeed over less time, and in no other way. */
    public boolean isOverLimit() {
        return kind == Kind.OVER_LIMIT;
    }

    /** Whether the same statement may succeed later, nothing else being changed. */
    public boolean passes() {
        return kind == Kind.PASSING;
    }

    /** Whether the same statement may succeed over less time, or while less else is done. */
    public boolean isTooCostly() {
        return kind == Kind.TOO_COSTLY;
    }
}
