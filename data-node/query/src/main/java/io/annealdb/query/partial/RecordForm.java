package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;

/** How objects are written to a statement's disk, and what they take in memory. */
interface RecordForm<T> {
    void write(T record, ByteWriter out);

    T read(ByteReader in);

    long heapBytes(T record);
}
