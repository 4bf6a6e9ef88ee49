package io.annealdb.query.select;

import com.google.common.collect.Iterators;
import io.annealdb.query.ResultSeries;
import java.util.List;

/** The answer to some outputs of a statement, with null in all its other columns. */
final class WidenedResult implements SelectResult {
    private final SelectResult narrow;
    private final List<String> columns;
    private final List<Integer> outputs;

    /**
     * @param columns of the whole statement, time first
     * @param outputs the index that each output of the narrow answer has in the whole statement
     */
    WidenedResult(SelectResult narrow, List<String> columns, List<Integer> outputs) {
        this.narrow = narrow;
        this.columns = List.copyOf(columns);
        this.outputs = outputs;
    }

    @Override
    public void expectReads() {
        narrow.expectReads();
    }

    @Override
    public void readAhead() {
        narrow.readAhead();
    }

    @Override
    public boolean hasNext() {
        return narrow.hasNext();
    }

    @Override
    public ResultSeries next() {
        ResultSeries series = narrow.next();
        return new ResultSeries(
                series.name(),
                series.tags(),
                columns,
                series.pointTags(),
                series.timed(),
                series.zone(),
                Iterators.transform(series.rows(), this::widened));
    }

    private Object[] widened(Object[] row) {
        Object[] wide = new Object[columns.size()];
        wide[0] = row[0];
        for (int i = 1; i < row.length; i++) {
            wide[outputs.get(i - 1) + 1] = row[i];
        }
        return wide;
    }

    @Override
    public void close() {
        narrow.close();
    }
}
