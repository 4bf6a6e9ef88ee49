package io.annealdb.data.query;

import io.annealdb.data.account.Access;

/**
 * What a client asks of all statements of one request.
 *
 * @param database empty if none is given
 * @param retentionPolicy empty for the database's default
 * @param requireComplete whether an answer that lacks a shard is an error
 * @param access has been asked whether the statements may be executed; says what they may show
 */
public record QueryRequest(
        String database,
        String retentionPolicy,
        ReadMode mode,
        boolean requireComplete,
        Access access) {
    /** Of the node itself. */
    public QueryRequest(
            String database, String retentionPolicy, ReadMode mode, boolean requireComplete) {
        this(database, retentionPolicy, mode, requireComplete, Access.EVERYTHING);
    }

    /** The same, read from whichever owners have the shards. */
    public QueryRequest ofCluster() {
        return new QueryRequest(
                database, retentionPolicy, ReadMode.CLUSTER, requireComplete, access);
    }
}
