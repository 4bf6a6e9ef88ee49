package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Function;

/** A place in the rows of one series in one shard; advances in order of time. */
public final class SeriesCursor {
    private static final int KEPT_COLUMNS_MAX = 64;
    private static final String[] NO_KEYS = {};

    private final Iterator<SeriesColumns> runs;
    private final int place;
    private SeriesColumns run;
    private int row;
    private int number;
    private String[] tags;
    private String[] sortKeys = NO_KEYS;
    private StoredRun shown;

    /**
     * @param place among the series that have rows of one time
     */
    SeriesCursor(Iterator<SeriesColumns> runs, int place) {
        this.runs = runs;
        this.place = place;
        this.row = -1;
    }

    /** To the next row; false at the end. */
    boolean advance() {
        row++;
        while (run == null || row >= run.size()) {
            if (!runs.hasNext()) {
                return false;
            }
            run = runs.next();
            shown = null;
            row = 0;
        }
        return true;
    }

    /** Within its run. */
    void skip(int rows) {
        row += rows;
    }

    int place() {
        return place;
    }

    public long time() {
        return run.times()[row];
    }

    /** Among those it is merged with, from 0, in the order of rows of one time. */
    int number() {
        return number;
    }

    void number(int place) {
        number = place;
    }

    /** Of its series; made once. */
    String sortKey(TagOrder order) {
        int at = order.number();
        if (at >= sortKeys.length) {
            sortKeys = Arrays.copyOf(sortKeys, at + 1);
        }
        if (sortKeys[at] == null) {
            sortKeys[at] = order.sortKey(run.series());
        }
        return sortKeys[at];
    }

    /** What a statement shows of the series' tags, column by column; kept unless these are many. */
    public String[] tags(Function<SeriesKey, String[]> lookUp) {
        String[] found = tags == null ? lookUp.apply(run.series()) : tags;
        tags = found.length <= KEPT_COLUMNS_MAX ? found : null;
        return found;
    }

    /** What an answer shows of the run that the row stands in; made once. */
    public StoredRun shown(StoredColumns columns) {
        if (shown == null) {
            shown = Runs.rowByRow(number, run, run.size(), columns);
        }
        return shown;
    }

    public SeriesColumns run() {
        return run;
    }

    public int row() {
        return row;
    }
}
