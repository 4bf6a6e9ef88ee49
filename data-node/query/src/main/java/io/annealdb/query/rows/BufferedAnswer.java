package io.annealdb.query.rows;

import com.google.common.collect.Iterators;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The rows of a subquery, for a statement that reads them more than once or group by group. The
 * first are in memory; of the rest only their series and where they lie on the statement's disk.
 * For one thread.
 */
public final class BufferedAnswer {
    /** What is written at once. */
    private static final int BLOCK_BYTES = 64 << 10;

    /** A run on disk, and its place in lists. */
    private static final int SPILLED_BYTES = 48;

    private sealed interface Run permits InMemory, OnDisk {
        SeriesKey series();
    }

    private record InMemory(SeriesColumns rows) implements Run {
        @Override
        public SeriesKey series() {
            return rows.series();
        }
    }

    /** Its bytes are {@code [from, to)} of a block. */
    private record OnDisk(SeriesKey series, int block, int from, int to) implements Run {}

    private final Spill spill;
    private final List<Long> blocks = new ArrayList<>(); // where each begins
    private final HeldRuns<Run> runs;

    /**
     * @param answer read to its end
     * @param context counts what stays in memory
     */
    public BufferedAnswer(Iterator<SeriesColumns> answer, QueryContext context) {
        this.spill = context.room().spill();
        List<Run> all = new ArrayList<>();
        HeldBytes held = new HeldBytes(context::hold);
        ByteWriter block = null; // until memory is full
        long bytes = 0;
        while (answer.hasNext()) {
            SeriesColumns run = answer.next();
            long withRun = bytes + run.heapBytes();
            if (block == null && spill.wants(withRun - held.notified(), withRun)) {
                block = new ByteWriter(BLOCK_BYTES);
            }
            if (block == null) {
                bytes = withRun;
                all.add(new InMemory(run));
            } else {
                boolean known = !all.isEmpty() && all.getLast().series() == run.series();
                bytes += SPILLED_BYTES + (known ? 0 : run.series().heapBytes());
                all.add(write(run, block));
            }
            held.are(bytes);
        }
        if (block != null) {
            flush(block);
        }
        this.runs = new HeldRuns<>(all, Run::series);
    }

    private OnDisk write(SeriesColumns run, ByteWriter block) {
        if (block.size() >= BLOCK_BYTES) {
            flush(block);
        }
        int from = block.size();
        RunBytes.write(run, 0, run.size(), block);
        return new OnDisk(run.series(), blocks.size(), from, block.size());
    }

    private void flush(ByteWriter block) {
        blocks.add(spill.append(block.array(), block.size()));
        block.clear();
    }

    /** In the order of the answer. */
    public List<SeriesKey> series(SeriesPredicate predicate) {
        return runs.of(predicate).stream().map(Run::series).distinct().toList();
    }

    /** Those of some series, in the order of the answer. */
    public Iterator<SeriesColumns> runs(SeriesPredicate predicate) {
        return Iterators.transform(runs.of(predicate).iterator(), this::rows);
    }

    private SeriesColumns rows(Run run) {
        if (run instanceof OnDisk at) {
            byte[] bytes = spill.read(blocks.get(at.block) + at.from, at.to - at.from);
            return RunBytes.read(at.series, new ByteReader(bytes, 0, bytes.length));
        }
        return ((InMemory) run).rows;
    }
}
