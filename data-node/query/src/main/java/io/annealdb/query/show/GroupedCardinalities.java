package io.annealdb.query.show;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.primitives.Bytes;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.partial.DistinctTexts;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** SHOW … CARDINALITY … GROUP BY tags: a count for each combination of their values. */
final class GroupedCardinalities {
    /** An entry of a map and its key, beside the characters. */
    private static final int MEASUREMENT_BYTES = 80;

    private final ShowStatement.Cardinality show;
    private final SchemaReader reader;

    /**
     * @throws QueryException if it is grouped by anything but tags
     */
    GroupedCardinalities(ShowStatement.Cardinality show, SchemaReader reader) {
        for (Expr dimension : show.dimensions()) {
            if (dimension instanceof Expr.Call) {
                throw new QueryException(
                        "SHOW " + show.counted() + " CARDINALITY is grouped by tags alone");
            }
            if (dimension instanceof Expr.VarRef ref && ref.isTime()) {
                throw new QueryException("time() is a function and expects at least one argument");
            }
            boolean tags =
                    dimension instanceof Expr.VarRef
                            || dimension instanceof Expr.Wildcard
                            || dimension instanceof Expr.Regex;
            if (!tags) {
                throw new QueryException("only time and tag dimensions allowed");
            }
        }
        this.show = show;
        this.reader = reader;
    }

    /**
     * Reads all series, then gives the tables without the reader.
     *
     * @param context counts what is held until the last table
     */
    Iterator<ResultSeries> tables(QueryContext context) {
        List<String> tags = List.copyOf(tagsGroupedBy());
        PeekingIterator<DistinctTexts.Counted> items =
                Iterators.peekingIterator(items(tags, context));
        Map<String, Integer> fields = new HashMap<>();
        if (show.counted() == ShowStatement.Counted.FIELD_KEY) {
            reader.fields(show.sources())
                    .forEachRemaining(each -> {
                        context.hold(MEASUREMENT_BYTES + each.getKey().length());
                        fields.put(each.getKey(), each.getValue().size());
                    });
        }
        return new AbstractIterator<>() {
            @Override
            protected ResultSeries computeNext() {
                while (items.hasNext()) {
                    context.checkCancelled();
                    GroupKey group = GroupKey.atStartOf(items.peek().text(), tags);
                    long count = count(group, items, fields);
                    List<Object[]> rows =
                            Rows.slice(Rows.of(List.of(count)), show.limit(), show.offset());
                    if (count > 0 && !rows.isEmpty()) {
                        return table(group, rows);
                    }
                }
                return endOfData();
            }
        };
    }

    /** What is counted, each after the bytes of its group; sorted. */
    private Iterator<DistinctTexts.Counted> items(List<String> tags, QueryContext context) {
        DistinctTexts items = new DistinctTexts(context);
        Function<SeriesKey, GroupKey> groupOf = GroupKey.by(tags);
        boolean values = show.counted() == ShowStatement.Counted.TAG_VALUES;
        Predicate<String> chosen = values ? KeyFilter.of(show.keys()) : tag -> true;
        reader.series(show.sources(), values ? TagValueReader::present : same -> same)
                .forEachRemaining(series -> add(series, groupOf.apply(series), chosen, items));
        return items.sorted();
    }

    private void add(
            SeriesKey series, GroupKey group, Predicate<String> chosen, DistinctTexts items) {
        switch (show.counted()) {
            case SERIES, FIELD_KEY -> items.add(group.bytes());
            case MEASUREMENT -> items.add(item(group.withMeasurement(""), series.measurement()));
            case TAG_KEY -> series.tags().keySet().forEach(tag -> items.add(item(group, tag)));
            case TAG_VALUES ->
                    series.tags()
                            .forEach((tag, value) -> {
                                if (chosen.test(tag)) {
                                    items.add(item(group, value));
                                }
                            });
        }
    }

    private static byte[] item(GroupKey group, String name) {
        return Bytes.concat(group.bytes(), name.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Takes the items of a group.
     *
     * @param fields how many each measurement has, if they are what is counted
     */
    private long count(
            GroupKey group,
            PeekingIterator<DistinctTexts.Counted> items,
            Map<String, Integer> fields) {
        long distinct = 0;
        long all = 0;
        while (items.hasNext() && group.isAtStartOf(items.peek().text())) {
            distinct++;
            all += items.next().count();
        }
        return switch (show.counted()) {
            case SERIES -> all;
            case FIELD_KEY -> fields.getOrDefault(group.measurement(), 0);
            case MEASUREMENT, TAG_KEY, TAG_VALUES -> distinct;
        };
    }

    private Set<String> tagsGroupedBy() {
        Set<String> tags = new TreeSet<>();
        for (Expr dimension : show.dimensions()) {
            if (dimension instanceof Expr.VarRef ref) {
                tags.add(ref.name());
            } else if (dimension instanceof Expr.Regex regex) {
                Predicate<String> matching = regex.compiled()::find;
                reader.everyTag(show.sources()).stream().filter(matching).forEach(tags::add);
            } else {
                tags.addAll(reader.everyTag(show.sources()));
            }
        }
        return tags;
    }

    private static ResultSeries table(GroupKey group, List<Object[]> rows) {
        String name = group.measurement();
        return new ResultSeries(
                name.isEmpty() ? null : name,
                group.tagMap(),
                List.of("count"),
                false,
                rows.iterator());
    }
}
