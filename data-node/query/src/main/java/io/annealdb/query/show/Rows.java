package io.annealdb.query.show;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.Each;
import io.annealdb.query.ResultSeries;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Rows of tables. */
final class Rows {
    private Rows() {}

    /** One row a value. */
    static List<Object[]> of(Collection<?> values) {
        return Each.map(values, value -> new Object[] {value});
    }

    /** A table for each measurement that has rows. */
    static <V> Iterator<ResultSeries> tables(
            Iterator<Map.Entry<String, V>> measurements,
            List<String> columns,
            Function<V, List<Object[]>> rowsOf) {
        return new AbstractIterator<>() {
            @Override
            protected ResultSeries computeNext() {
                while (measurements.hasNext()) {
                    Map.Entry<String, V> next = measurements.next();
                    List<Object[]> rows = rowsOf.apply(next.getValue());
                    if (!rows.isEmpty()) {
                        return ResultSeries.table(next.getKey(), columns, rows);
                    }
                }
                return endOfData();
            }
        };
    }

    /**
     * @param limit 0 for all
     */
    static <T> List<T> slice(List<T> rows, long limit, long offset) {
        if (offset >= rows.size()) {
            return List.of();
        }
        long end = limit == 0 || limit > rows.size() - offset ? rows.size() : offset + limit;
        return rows.subList((int) offset, (int) end);
    }

    /** The same of rows that are made as they are read. */
    static <T> Iterator<T> slice(Iterator<T> rows, long limit, long offset) {
        Stream<T> all =
                StreamSupport.stream(
                                Spliterators.spliteratorUnknownSize(rows, Spliterator.ORDERED),
                                false)
                        .skip(offset);
        return (limit == 0 ? all : all.limit(limit)).iterator();
    }
}
