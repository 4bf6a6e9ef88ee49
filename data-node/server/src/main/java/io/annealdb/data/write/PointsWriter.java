package io.annealdb.data.write;

import io.annealdb.points.Rows;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The door to the write path. Any thread may use it. */
public interface PointsWriter {
    /**
     * Writes points to all owners of their shards and answers when the level is reached or cannot
     * be; within the write timeout and a little more.
     *
     * @param retentionPolicy null or empty for the database's default
     * @param rows as they were parsed, not stamped, duplicates included
     */
    WriteOutcome write(String database, String retentionPolicy, Rows rows, Consistency level);

    /**
     * The same for a thread that must not block; the future never fails.
     *
     * @return empty, and nothing is done, if it takes {@link #write}: to ask meta, for instance
     */
    default Optional<CompletableFuture<WriteOutcome>> tryWrite(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        return Optional.empty();
    }
}
