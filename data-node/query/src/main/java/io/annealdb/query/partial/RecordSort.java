package io.annealdb.query.partial;

import com.google.common.collect.Iterators;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** A stable external merge sort on a statement's disk. For one thread. */
final class RecordSort<T> {
    /** Part of what the statement may hold that is sorted at once: one sort may feed another. */
    private static final int CHUNK_SHARE = 4;

    private final RecordForm<T> form;
    private final Spill spill;

    RecordSort(RecordForm<T> form, Spill spill) {
        this.form = form;
        this.spill = spill;
    }

    /** Reads all records; the result holds a block of each run, or all if they are few. */
    Iterator<T> sorted(Iterator<T> records, Comparator<? super T> order) {
        List<SpilledBlocks> runs = new ArrayList<>();
        while (true) {
            List<T> chunk = nextChunk(records);
            chunk.sort(order);
            if (runs.isEmpty() && !records.hasNext()) {
                return chunk.iterator();
            }
            runs.add(write(chunk.iterator()));
            if (!records.hasNext()) {
                return merged(SpilledBlocks.fewer(runs, some -> write(merged(some, order))), order);
            }
        }
    }

    private List<T> nextChunk(Iterator<T> records) {
        List<T> chunk = new ArrayList<>();
        for (long bytes = 0; bytes <= spill.bytesInMemory() / CHUNK_SHARE && records.hasNext(); ) {
            T next = records.next();
            chunk.add(next);
            bytes += form.heapBytes(next);
        }
        return chunk;
    }

    SpilledBlocks write(Iterator<T> records) {
        SpilledBlocks.Writer run = new SpilledBlocks.Writer(spill, SpilledBlocks.BLOCK_BYTES);
        records.forEachRemaining(record -> form.write(record, run.record()));
        return run.end();
    }

    private Iterator<T> merged(List<SpilledBlocks> runs, Comparator<? super T> order) {
        List<Iterator<Ranked<T>>> all = new ArrayList<>();
        for (SpilledBlocks run : runs) {
            int number = all.size();
            all.add(run.records(in -> new Ranked<>(form.read(in), number)));
        }
        Comparator<Ranked<T>> stable =
                Comparator.<Ranked<T>, T>comparing(Ranked::record, order)
                        .thenComparingInt(Ranked::run);
        return Iterators.transform(Iterators.mergeSorted(all, stable), Ranked::record);
    }

    private record Ranked<T>(T record, int run) {}
}
