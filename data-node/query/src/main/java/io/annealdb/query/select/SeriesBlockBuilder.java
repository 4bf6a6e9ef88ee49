package io.annealdb.query.select;

import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredRun;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;

/** Puts whole series together until they are worth a piece of work. For one thread. */
final class SeriesBlockBuilder {
    /** A block ends with the series in which it becomes so long. */
    private static final int ROWS_MIN = 512;

    /** Or has so many values and tags. */
    private static final int VALUES_MIN = 32_768;

    /** Or so many bytes of strings; no series of a block has more. */
    static final long TEXT_BYTES_MAX = 512 << 10;

    private final List<String> tags;
    private final List<String> columns;
    private final ZoneId zone;

    private StoredRun[] runs;
    private int[] places;
    private int rows;
    private int[] ends;
    private int series;
    private long textBytes;

    /**
     * @param tags by which they are grouped, sorted
     * @param columns names, the time first
     */
    SeriesBlockBuilder(List<String> tags, List<String> columns, ZoneId zone) {
        this.tags = tags;
        this.columns = columns;
        this.zone = zone;
    }

    /** Begins a block. */
    void begin() {
        runs = new StoredRun[ROWS_MIN];
        places = new int[ROWS_MIN];
        rows = 0;
        ends = new int[ROWS_MIN];
        series = 0;
        textBytes = 0;
    }

    boolean isFull() {
        long values = (long) rows * columns.size() + (long) series * tags.size();
        return rows >= ROWS_MIN || values >= VALUES_MIN || textBytes >= TEXT_BYTES_MAX;
    }

    /** Adds a series of one run. */
    void add(StoredRun run) {
        reserve(run.times().length);
        textBytes += run.textBytes();
        for (int row = 0; row < run.times().length; row++) {
            runs[rows] = run;
            places[rows++] = row;
        }
        ends[series++] = rows;
    }

    /** Adds a series of several runs. */
    void add(RowBlock merged) {
        reserve(merged.size());
        for (int row = 0; row < merged.size(); row++) {
            textBytes += merged.runs()[row].textBytes(merged.places()[row]);
        }
        System.arraycopy(merged.runs(), 0, runs, rows, merged.size());
        System.arraycopy(merged.places(), 0, places, rows, merged.size());
        rows += merged.size();
        ends[series++] = rows;
    }

    private void reserve(int more) {
        if (rows + more > runs.length) {
            runs = Arrays.copyOf(runs, rows + more);
            places = Arrays.copyOf(places, rows + more);
        }
    }

    SeriesBlock build() {
        return new SeriesBlock(tags, columns, zone, new RowBlock(rows, runs, places), series, ends);
    }
}
