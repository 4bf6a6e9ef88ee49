package io.annealdb.storage.shard.write;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.block.BlockFileWriter;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.shard.read.Candidate;
import io.annealdb.storage.shard.read.SeriesReader;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardServices;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * Writes what files hold together into one: winners by stamp, without what deletes hide and without
 * values to be forgotten.
 */
final class FileMerge {
    private static final SeriesReader.Wanted EVERYTHING =
            SeriesReader.Wanted.versions(Long.MIN_VALUE, Long.MAX_VALUE);

    private final ShardServices services;
    private final ForgottenValues forgotten;
    private final RewritePace pace;

    /** Bytes that the pace was notified of; the last block of a series counts with the next one. */
    private long paced;

    FileMerge(ShardServices services, ForgottenValues forgotten, RewritePace pace) {
        this.services = services;
        this.forgotten = forgotten;
        this.pace = pace;
    }

    void write(List<ShardFile> files, KeptDeletes deletes, BlockFileWriter writer)
            throws IOException {
        Snapshot inputs = Snapshot.ofFiles(files, deletes);
        write(inputs, new SeriesReader(inputs, false), writer);
    }

    /** Writes what one file holds in all but some of its blocks. */
    void writeWithout(ShardFile file, BitSet blocks, BlockFileWriter writer) throws IOException {
        Snapshot input = Snapshot.ofFiles(List.of(file), KeptDeletes.NONE);
        SeriesReader reader = new SeriesReader(input, false);
        reader.leaveOut(blocks);
        write(input, reader, writer);
    }

    private void write(Snapshot inputs, SeriesReader reader, BlockFileWriter writer)
            throws IOException {
        List<ShardFile> files = inputs.files();
        RoaringBitmap ids = inputs.ids(); // known to the index from here on
        long heapBytes = MergeGroups.heapBytes(files, services.options());
        services.owner().checkHeap(heapBytes);
        paced = writer.bytes();
        writer.expect(ids.getCardinality());
        try (SeriesListing all = services.index().listing()) {
            IntFunction<SeriesKey> keys = all.keysInOrder(ids);
            for (int id : all.inOrder(ids).numbers()) {
                write(new Candidate(keys.apply(id), id), reader, writer);
                services.owner().checkHeap(heapBytes);
            }
        }
    }

    private void write(Candidate series, SeriesReader reader, BlockFileWriter writer)
            throws IOException {
        reader.startAll(series.key(), series.id(), EVERYTHING);
        writer.startSeries(series.key(), series.id());
        boolean any = false;
        while (reader.next()) {
            MergedRows rows = reader.rows();
            long values = (long) rows.size() * rows.lanes().length;
            if (forgotten.dropFrom(series.key(), series.id(), rows)) {
                writer.add(rows);
            }
            pace(values, writer);
            any = true;
        }
        writer.endSeries();
        if (!any) {
            pace(0, writer); // a long stretch of deleted series can be ended too
        }
    }

    private void pace(long values, BlockFileWriter writer) throws IOException {
        long bytes = writer.bytes();
        pace.after(values, bytes - paced);
        paced = bytes;
    }
}
