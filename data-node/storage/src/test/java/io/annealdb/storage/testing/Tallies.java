package io.annealdb.storage.testing;

import io.annealdb.points.FieldType;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What each field of each series comes to, from rows and, if it takes them, from summaries. */
public final class Tallies implements RowSink {
    private final boolean summariesToo;
    private final Edge edge;
    private final Order order;
    private final boolean ascending;

    private final Map<SeriesKey, Map<Integer, Tally>> fields = new TreeMap<>();
    private final Map<SeriesKey, Long> earliest = new TreeMap<>();

    public Tallies(boolean summariesToo, Edge edge) {
        this(summariesToo, edge, Order.ROWS, true);
    }

    /** Checks that values come in that order. */
    Tallies(boolean summariesToo, Edge edge, Order order, boolean ascending) {
        this.order = order;
        this.ascending = ascending;
        this.summariesToo = summariesToo;
        this.edge = edge;
    }

    /** Doubles are not summed: the last digit hangs on the order. */
    private record Tally(
            FieldType type,
            long count,
            long sum,
            Comparable<?> min,
            Comparable<?> max,
            long firstTime,
            long first,
            long lastTime,
            long last) {
        Tally plus(Tally other) {
            boolean earlier = firstTime < other.firstTime;
            boolean later = lastTime > other.lastTime;
            return new Tally(
                    type,
                    count + other.count,
                    sum + other.sum,
                    least(min, other.min),
                    least(other.max, max) == max ? other.max : max,
                    Math.min(firstTime, other.firstTime),
                    earlier ? first : other.first,
                    Math.max(lastTime, other.lastTime),
                    later ? last : other.last);
        }

        String at(Edge edge) {
            return edge == Edge.FIRST ? firstTime + " " + first : lastTime + " " + last;
        }

        @SuppressWarnings("unchecked")
        private static Comparable<?> least(Comparable<?> a, Comparable<?> b) {
            return ((Comparable<Object>) a).compareTo(b) <= 0 ? a : b;
        }
    }

    @Override
    public boolean takes(SeriesSummary run) {
        if (run.earliest()) {
            earliest.put(run.series(), run.minTime());
        }
        for (int i = 0; summariesToo && i < run.columns().length; i++) {
            SeriesSummary.Column column = run.columns()[i];
            add(
                    run.series(),
                    run.fields()[i],
                    tally(
                            column.type(),
                            run.rows(),
                            column.sum(),
                            column.min(),
                            column.max(),
                            run.minTime(),
                            column.first(),
                            run.maxTime(),
                            column.last()));
        }
        return summariesToo;
    }

    @Override
    public void take(SeriesColumns run) {
        for (int field = 0; field < run.columns().length; field++) {
            SeriesColumns.Column column = run.columns()[field];
            for (int row = 0; row < run.size(); row++) {
                if (column.has(row)) {
                    long bits = column.bits()[row];
                    long time = run.times()[row];
                    add(
                            run.series(),
                            field,
                            tally(column.type(), 1, bits, bits, bits, time, bits, time, bits));
                }
            }
        }
    }

    @Override
    public Order order() {
        return order;
    }

    @Override
    public Edge edge() {
        return edge;
    }

    @Override
    public boolean takesEdge(SeriesColumns row) {
        boolean full = Arrays.stream(row.columns()).allMatch(column -> column.has(0));
        if (full) {
            take(row);
        }
        return full;
    }

    /** The time and value at an edge of each field of each series. */
    List<String> at(Edge wanted) {
        List<String> found = new ArrayList<>();
        fields.forEach((series, tallies) ->
                tallies.forEach((field, tally) ->
                        found.add(series + " " + field + " " + tally.at(wanted))));
        return found;
    }

    private static Tally tally(
            FieldType type,
            long count,
            long sum,
            long min,
            long max,
            long firstTime,
            long first,
            long lastTime,
            long last) {
        return switch (type) {
            case FLOAT ->
                    new Tally(
                            type,
                            count,
                            0,
                            Double.longBitsToDouble(min),
                            Double.longBitsToDouble(max),
                            firstTime,
                            first,
                            lastTime,
                            last);
            case STRING -> new Tally(type, count, 0, 0L, 0L, firstTime, 0, lastTime, 0);
            default -> new Tally(type, count, sum, min, max, firstTime, first, lastTime, last);
        };
    }

    private void add(SeriesKey series, int field, Tally tally) {
        Tally before = fields.getOrDefault(series, Map.of()).get(field);
        if (order == Order.FIELDS
                && !summariesToo
                && before != null
                && before.lastTime < tally.firstTime != ascending) {
            throw new AssertionError(tally + " comes after " + before);
        }
        Tally after =
                fields.computeIfAbsent(series, key -> new TreeMap<>())
                        .merge(field, tally, Tally::plus);
        if (after.firstTime < earliest.getOrDefault(series, Long.MIN_VALUE)) {
            throw new AssertionError(after + " is before the earliest block of " + series);
        }
    }

    Map<SeriesKey, Map<Integer, Tally>> all() {
        return fields;
    }
}
