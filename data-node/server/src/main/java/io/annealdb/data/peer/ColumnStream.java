package io.annealdb.data.peer;

import io.annealdb.points.SeriesColumns;
import java.io.Closeable;
import java.util.Iterator;

/**
 * Runs of points that are read as they are asked for: the side that computes them waits for the one
 * that reads. For one thread. Closing early stops the other side.
 */
public interface ColumnStream extends Iterator<SeriesColumns>, Closeable {
    /**
     * For a scan of this node's copy, which may search for long between two runs.
     *
     * @param checkpoint run as it goes on, by any thread; ends it by throwing
     */
    default void setCheckpoint(Runnable checkpoint) {}

    @Override
    void close();
}
