package io.annealdb.storage.shard.write;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockFileWriter;
import io.annealdb.storage.block.BlockTransfer;
import io.annealdb.storage.block.SeriesBlocks;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.shard.read.Candidate;
import io.annealdb.storage.shard.read.SeriesReader;
import io.annealdb.storage.shard.read.SurvivingSeries;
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
 * values to be forgotten. Its work goes by what changes:
 *
 * <pre>
 *   sums of the inputs' footers ─▶ inherited
 *   unchanged blocks            ─▶ {@link BlockTransfer}
 *   changed blocks              ─▶ subtracted from the sums; merged by row, hashed, encoded
 * </pre>
 *
 * For one merge.
 */
final class FileMerge {
    /** Series of each file that show how much of it changes. */
    private static final int SAMPLES = 64;

    private final ShardServices services;
    private final ForgottenValues forgotten;
    private final RewritePace pace;
    private final BlockFileWriter writer;
    private final Snapshot inputs;
    private final RoaringBitmap surviving;
    private final List<BlockFile> files;
    private final SeriesReader reader;
    private final SeriesBlocks blocks;
    private final BlockTransfer transfer;

    /** Files whose sums are not inherited, by their positions. */
    private final BitSet hashedAnew = new BitSet();

    /** Bytes that the pace was notified of; the last block of a series counts with the next one. */
    private long paced;

    /**
     * @param inputs files alone, and the deletes to apply
     */
    FileMerge(
            ShardServices services,
            Snapshot inputs,
            ForgottenValues forgotten,
            RewritePace pace,
            BlockFileWriter writer) {
        this.services = services;
        SurvivingSeries series = SurvivingSeries.of(inputs, services.index(), inputs.ids());
        this.inputs = series.snapshot();
        this.surviving = series.ids();
        this.forgotten = forgotten;
        this.pace = pace;
        this.writer = writer;
        this.files = Each.map(inputs.files(), ShardFile::file);
        this.reader = new SeriesReader(this.inputs, false);
        this.blocks = new SeriesBlocks(files);
        this.transfer = new BlockTransfer(files, blocks, writer);
        this.paced = writer.bytes();
        writer.expect(inputs.ids().getCardinality());
    }

    void write() throws IOException {
        for (int file = 0; file < files.size(); file++) {
            hashedAnew.set(file, mostlyChanges(file) || !writer.inherit(files.get(file)));
        }
        writeAllSeries();
    }

    /** Of one damaged file, whose sums and statistics are not trusted: all but some blocks. */
    void writeWithout(BitSet leftOut) throws IOException {
        reader.leaveOut(leftOut);
        hashedAnew.set(0);
        writeAllSeries();
    }

    /** Then subtracting its changed blocks would cost more than the others save. */
    private boolean mostlyChanges(int position) {
        BlockFile file = files.get(position);
        RoaringBitmap sample = new RoaringBitmap();
        for (long i = 0; i < SAMPLES && file.seriesCount() > 0; i++) {
            sample.add(file.idAt((int) (i * file.seriesCount() / SAMPLES)));
        }
        long[] balance = {0};
        services.index()
                .catalog()
                .forEachKey(
                        sample,
                        (key, id) -> {
                            find(key, id);
                            for (int index = 0; index < blocks.size(); index++) {
                                SeriesBlocks.Block block = blocks.get(index);
                                if (block.file() == position) {
                                    balance[0] +=
                                            blocks.isChanged(index)
                                                    ? block.values()
                                                    : -block.values();
                                }
                            }
                        });
        return balance[0] > 0;
    }

    private void find(SeriesKey key, int id) {
        blocks.find(id, inputs.deletesFor(key, id, Long.MIN_VALUE, Long.MAX_VALUE), hashedAnew);
        if (forgotten.mayHave(id)) {
            blocks.markAllChanged();
        }
    }

    private void writeAllSeries() throws IOException {
        RoaringBitmap ids = seriesToVisit();
        long heapBytes = MergeGroups.heapBytes(inputs.files(), services.options());
        services.owner().checkHeap(heapBytes);
        try (SeriesListing all = services.index().catalog().listing()) {
            IntFunction<SeriesKey> keys = all.keysInOrder(ids);
            for (int id : all.inOrder(ids).numbers()) {
                write(new Candidate(keys.apply(id), id));
                services.owner().checkHeap(heapBytes);
            }
        }
    }

    /** A series that is deleted as a whole is read only to be subtracted from inherited sums. */
    private RoaringBitmap seriesToVisit() {
        RoaringBitmap ids = surviving.clone();
        for (int file = 0; file < files.size(); file++) {
            if (!hashedAnew.get(file)) {
                ids.or(files.get(file).ids());
            }
        }
        return ids;
    }

    private void write(Candidate series) throws IOException {
        find(series.key(), series.id());
        writer.startSeries(series.key(), series.id());
        boolean planned = transfer.plan();
        for (int from = 0, end; from < blocks.size(); from = end) {
            end = blocks.stretchEnd(from);
            if (planned && !blocks.isChanged(from)) {
                for (int index = from; index < end; index++) {
                    transfer.write(index);
                    pace(blocks.get(index).values());
                }
            } else {
                mergeRows(series, from, end);
            }
        }
        writer.endSeries();
    }

    private void mergeRows(Candidate series, int from, int end) throws IOException {
        boolean changed = blocks.isChanged(from);
        for (int index = from; changed && index < end; index++) {
            if (!hashedAnew.get(blocks.get(index).file())) {
                transfer.subtract(index);
            }
            pace(0); // a long stretch of deleted rows can be ended too
        }
        long last = end < blocks.size() ? blocks.get(end).minTime() - 1 : Long.MAX_VALUE;
        reader.startAll(
                series.key(),
                series.id(),
                SeriesReader.Wanted.versions(blocks.get(from).minTime(), last));
        while (reader.next()) {
            MergedRows rows = reader.rows();
            long values = rows.values();
            if (!changed) {
                writer.addInherited(rows);
            } else if (forgotten.dropFrom(series.key(), series.id(), rows)) {
                writer.add(rows);
            }
            pace(values);
        }
    }

    private void pace(long values) throws IOException {
        long bytes = writer.bytes();
        pace.after(values, bytes - paced);
        paced = bytes;
    }
}
