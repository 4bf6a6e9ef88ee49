package io.annealdb.query;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What a statement runs under.
 *
 * @param database the request's {@code db}; null or empty where none is given
 * @param retentionPolicy the request's {@code rp}; null or empty means the database's default
 * @param now ns since 1970: the one value of {@code now()} in the statement
 * @param cancelled asked now and then; once true the statement ends with an error
 * @param room what it may hold in memory
 * @param notes takes what the client gets to know beside the answer
 */
public record QueryContext(
        String database,
        String retentionPolicy,
        long now,
        QueryLimits limits,
        BooleanSupplier cancelled,
        QueryMemory.Room room,
        Consumer<String> notes) {
    public QueryContext {
        database = database == null ? "" : database;
        retentionPolicy =
                retentionPolicy == null || retentionPolicy.isEmpty() ? null : retentionPolicy;
    }

    /** Tells the client something that it cannot see from the answer. */
    public void note(String text) {
        notes.accept(text);
    }

    /** The database to use where a statement may name one of its own. */
    public String databaseOr(String named) {
        if (named != null && !named.isEmpty()) {
            return named;
        }
        if (database.isEmpty()) {
            throw new QueryException("database name required");
        }
        return database;
    }

    /** The policy to use where a statement may name one of its own; null for the default one. */
    public String policyOr(String named) {
        return named == null ? retentionPolicy : named;
    }

    public QueryContext withLimits(QueryLimits others) {
        return new QueryContext(database, retentionPolicy, now, others, cancelled, room, notes);
    }

    /** Of a part of the statement; its room is to be closed when that has ended. */
    public QueryContext part() {
        return part(Long.MAX_VALUE);
    }

    /** The same for a part that fails where it would hold more than so many bytes. */
    public QueryContext part(long bytesMax) {
        return new QueryContext(
                database, retentionPolicy, now, limits, cancelled, room.part(bytesMax), notes);
    }

    /** For one of several parts that run side by side: each has that part of the share. */
    public QueryContext dividedBy(int parts) {
        return parts == 1
                ? this
                : new QueryContext(
                        database,
                        retentionPolicy,
                        now,
                        limits,
                        cancelled,
                        room.dividedBy(parts),
                        notes);
    }

    /**
     * Counts what the statement holds until it has answered, and ends it if that is too much.
     *
     * @param bytes of heap, about; less than 0 for what it holds no more
     */
    public void hold(long bytes) {
        if (bytes >= 0) {
            checkCancelled();
        }
        room.take(bytes);
    }

    /** The same for who computes an answer apart from the statement. */
    public Holding holding() {
        return Holding.of(this::hold, room::spill);
    }

    public void checkCancelled() {
        if (cancelled.getAsBoolean()) {
            throw new QueryException("query interrupted");
        }
    }
}
