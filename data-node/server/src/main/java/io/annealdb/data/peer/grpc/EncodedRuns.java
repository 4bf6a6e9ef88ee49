package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.query.exec.GroupTotals;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** What a stream of chunks carries, run by run. */
final class EncodedRuns implements Iterator<byte[]>, AutoCloseable {
    private final Iterator<byte[]> runs;
    private final Runnable release;
    private final BooleanSupplier pauses;

    private EncodedRuns(Iterator<byte[]> runs, Runnable release) {
        this(runs, release, () -> false);
    }

    private EncodedRuns(Iterator<byte[]> runs, Runnable release, BooleanSupplier pauses) {
        this.runs = runs;
        this.release = release;
        this.pauses = pauses;
    }

    /** Those of several shards; each shard's are sent before the next is read. */
    static EncodedRuns of(RunsOfShards shards) {
        return new EncodedRuns(shards, shards::close, shards::isBetweenShards);
    }

    /** Rows, encoded as they are read. */
    static EncodedRuns of(ColumnStream rows) {
        Iterator<byte[]> encoded =
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return rows.hasNext();
                    }

                    @Override
                    public byte[] next() {
                        return ColumnsCodec.encode(rows.next());
                    }
                };
        return new EncodedRuns(encoded, rows::close);
    }

    /** Results of groups, encoded as they are sent, and held until then. */
    static EncodedRuns of(GroupTotals totals) {
        try {
            return new EncodedRuns(totals.encode(ScanAnswer.CHUNK_BYTES), totals::close);
        } catch (RuntimeException | Error e) { // those on disk are merged at once
            totals.close();
            throw e;
        }
    }

    /**
     * @param release is run at the end, or when nobody waits any more
     */
    static EncodedRuns of(Iterator<byte[]> runs, Runnable release) {
        return new EncodedRuns(runs, release);
    }

    /** Each is sent before the next is made. */
    static EncodedRuns oneByOne(Iterator<byte[]> runs) {
        return new EncodedRuns(runs, () -> {}, () -> true);
    }

    static EncodedRuns of(Stream<byte[]> known) {
        return new EncodedRuns(known.iterator(), () -> {});
    }

    @Override
    public boolean hasNext() {
        return runs.hasNext();
    }

    @Override
    public byte[] next() {
        return runs.next();
    }

    /** Whether the runs so far should be sent without waiting for a full chunk. */
    boolean pauses() {
        return pauses.getAsBoolean();
    }

    @Override
    public void close() {
        release.run();
    }
}
