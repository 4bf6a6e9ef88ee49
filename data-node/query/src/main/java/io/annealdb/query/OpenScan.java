package io.annealdb.query;

import io.annealdb.points.SeriesColumns;
import java.util.Iterator;

/** A scan that holds files, buffers or a stream until it has been read to its end. */
public interface OpenScan extends Iterator<SeriesColumns> {
    /** Releases that before its end; reading on is an error. */
    void abandon();
}
