package io.annealdb.query.select;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** The rows of one group as they are stored, in order of time, LIMIT and OFFSET applied. */
final class RawRows implements Iterator<Object[]>, ComputedRows.Source {
    private final BoundSelect bound;
    private final OrderedRows rows;
    private final Object[] row;
    private final long rowsMax;
    private final Function<SeriesKey, String[]> lookUp = this::tags;
    private TagFinder finder; // null until it is needed
    private long given;

    RawRows(BoundSelect bound, OrderedRows rows) {
        this.rows = rows;
        this.bound = bound;
        this.row = new Object[bound.columns().size()];
        CompiledSelect select = bound.select();
        this.rowsMax = select.limit() == 0 ? Long.MAX_VALUE : select.limit();
        for (long skipped = 0; skipped < select.rowOffset() && hasNext(); skipped++) {
            rows.advance();
        }
    }

    /** How many more rows LIMIT allows. */
    long left() {
        return rowsMax - given;
    }

    @Override
    public boolean hasNext() {
        return given < rowsMax && rows.head() != null;
    }

    @Override
    public Object[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        SeriesCursor at = rows.head();
        long time = at.time();
        take(at);
        pass(1);
        return OutputRows.of(bound, time, row);
    }

    @Override
    public void moveTo(RunBuilder out, int wanted) {
        SeriesCursor at = rows.head();
        int count = rows.consecutive((int) Math.min(wanted, left()));
        out.addRows(at.run().times(), at.row(), count);
        for (int column = 0; column < row.length; column++) {
            out.set(column, at.run().columns()[column], at.row());
        }
        pass(count);
    }

    /** Goes on after some {@link OrderedRows#consecutive} rows. */
    void pass(int count) {
        given += count;
        rows.advance(count);
    }

    /** Column by column; null for a field. */
    private String[] tags(SeriesKey series) {
        if (finder == null) {
            finder =
                    new TagFinder(
                            bound.columns().stream()
                                    .map(column -> column.tag() ? column.name() : null)
                                    .toArray(String[]::new));
        }
        String[] tags = finder.values(series);
        Arrays.setAll(tags, i -> "".equals(tags[i]) ? bound.missingTag() : tags[i]);
        return tags;
    }

    private void take(SeriesCursor at) {
        Object[] tags = at.tags(lookUp);
        int column = 0;
        for (int i = 0; i < row.length; i++) {
            ColumnRef ref = bound.columns().get(i);
            Object value =
                    ref.field() ? Values.of(at.run().columns()[column++], at.row()) : tags[i];
            if (value != null || !OutputRows.repeatsPrevious(bound)) {
                row[i] =
                        value != null
                                ? value
                                : OutputRows.missing(bound.select().fill(), ref.type());
            }
        }
    }
}
