package io.annealdb.query.exec;

/**
 * Answers that other nodes compute ahead for shards which are read one after the other. Closing it
 * stops that work; shards that were not read by then are asked one by one.
 */
public interface Prefetch extends AutoCloseable {
    Prefetch NONE = () -> {};

    @Override
    void close();
}
