package io.annealdb.data.query;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes batches of points of the series of an answer. The tags that rows are grouped by become
 * tags, and so do those of top() and bottom(); other columns become fields. For one thread.
 */
final class AnswerPoints {
    private static final int BATCH_ROWS = 10_000;

    /** A batch with long texts has fewer rows. */
    private static final long BATCH_HEAP_BYTES = 4 << 20;

    private static final int BLOCK_ROWS = 1_024;

    private final String measurement;
    private final SeriesKey untagged;
    private final Consumer<Rows> full;
    private Rows.Builder batch = new Rows.Builder();
    private PointFields fields = new PointFields(List.of());
    private StoredColumns columns; // of the last run; null before the first
    private TagFinder tagColumns; // of these
    private boolean hasPrevious; // whether the series has had a row, and its time
    private long previousTime;
    private long replaced;

    /**
     * @param measurement empty where each series keeps its own
     * @param full is given each batch but the last
     */
    AnswerPoints(String measurement, Consumer<Rows> full) {
        this.measurement = measurement;
        this.untagged = SeriesKey.of(measurement, Map.of());
        this.full = full;
    }

    /** Reads the series to its end. */
    void add(ResultSeries series) {
        List<String> names =
                series.columns().subList(1, series.columns().size() - series.pointTags());
        fields = fields.hasNames(names) ? fields : new PointFields(names);
        hasPrevious = false;
        if (series.pointTags() == 0 && series.rows() instanceof StoredRows stored) {
            addBlocks(stored);
        } else {
            addOneByOne(series);
        }
    }

    /** The points that no full batch has had; perhaps none. */
    Rows rest() {
        return batch.build();
    }

    /** How many rows have had the series and the time of the one before. */
    long replaced() {
        return replaced;
    }

    private void addBlocks(StoredRows rows) {
        SeriesKey key = measurement.isEmpty() ? rows.series() : rows.series().movedTo(untagged);
        while (rows.hasNext()) {
            RowBlock block = rows.nextBlock(BLOCK_ROWS);
            for (int row = 0; row < block.size(); row++) {
                StoredRun run = block.runs()[row];
                long time = run.times()[block.places()[row]];
                setFields(run, block.places()[row]);
                countReplaced(time);
                addPoint(key, time);
            }
        }
    }

    private void setFields(StoredRun run, int row) {
        if (columns != run.columns()) {
            columns = run.columns();
            tagColumns = new TagFinder(columns.tags());
        }
        String[] tags = tagColumns.isEmpty() ? null : tagColumns.values(run.series());
        int first = row * run.width();
        for (int column = 0, field = 0; column < fields.columns(); column++) {
            if (tags != null && tags[column] != null) {
                fields.set(column, tags[column].isEmpty() ? columns.missingTag() : tags[column]);
                continue;
            }
            int offset = columns.places()[field];
            FieldType type = columns.types()[field++];
            if (offset < 0 || run.present() != null && !run.present()[first + offset]) {
                fields.clear(column);
            } else if (type == FieldType.STRING) {
                fields.setText(column, run.texts()[offset][(int) run.bits()[first + offset]]);
            } else {
                fields.setBits(column, type, run.bits()[first + offset]);
            }
        }
    }

    private void addOneByOne(ResultSeries series) {
        String name = measurement.isEmpty() ? series.name() : measurement;
        SeriesKey ofSeries = SeriesKey.of(name, series.tags());
        while (series.rows().hasNext()) {
            Object[] row = series.rows().next();
            long time = (Long) row[0];
            for (int column = 0; column < fields.columns(); column++) {
                fields.set(column, row[1 + column]);
            }
            if (series.pointTags() == 0) {
                countReplaced(time);
                addPoint(ofSeries, time);
            } else {
                addPoint(withPointTags(name, series, row), time);
            }
        }
    }

    private static SeriesKey withPointTags(String name, ResultSeries series, Object[] row) {
        Map<String, String> tags = new HashMap<>(series.tags());
        for (int i = row.length - series.pointTags(); i < row.length; i++) {
            if (row[i] != null) {
                tags.put(series.columns().get(i), (String) row[i]);
            }
        }
        return SeriesKey.of(name, tags);
    }

    private void countReplaced(long time) {
        replaced += hasPrevious && time == previousTime ? 1 : 0;
        hasPrevious = true;
        previousTime = time;
    }

    private void addPoint(SeriesKey series, long time) {
        fields.addTo(batch, series, time);
        if (batch.size() == BATCH_ROWS || batch.heapBytes() >= BATCH_HEAP_BYTES) {
            full.accept(batch.build());
            batch = new Rows.Builder();
        }
    }
}
