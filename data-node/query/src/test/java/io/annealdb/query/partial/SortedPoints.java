package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.partial.PartialAggregate.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sorts all points by value and time, as InfluxDB does: what quicker ways have to agree with. */
final class SortedPoints {
    enum Finish {
        MODE,
        PERCENTILE;

        PartialAggregate partial(FieldType type, double rank, PickedRow beside, boolean ascending) {
            return this == MODE
                    ? new ModePartial(type, ascending)
                    : new PercentilePointPartial(type, rank, beside, ascending);
        }
    }

    private record Point(Comparable<Object> value, long time, Object[] beside) {}

    private static final Comparator<Point> BY_VALUE =
            Comparator.comparing(Point::value, (a, b) -> a.compareTo(b));

    private final Finish finish;
    private final FieldType type;
    private final double rank;
    private final PickedRow beside;
    private final Comparator<Point> order;
    private final List<List<Point>> points = new ArrayList<>();

    /**
     * @param rank of a percentile
     * @param ascending the order of time in which points of one value are looked at
     */
    SortedPoints(Finish finish, FieldType type, double rank, PickedRow beside, boolean ascending) {
        Comparator<Point> byTime = Comparator.comparingLong(Point::time);
        this.order = BY_VALUE.thenComparing(ascending ? byTime : byTime.reversed());
        this.finish = finish;
        this.type = type;
        this.rank = rank;
        this.beside = beside;
    }

    void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        List<Point> here = at(slot);
        Column column = run.columns()[columnIndex];
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                @SuppressWarnings("unchecked") // values are Long, Double, Boolean or String
                Comparable<Object> value = (Comparable<Object>) Values.of(column, row);
                here.add(new Point(value, run.times()[row], beside.at(run, row)));
            }
        }
    }

    private List<Point> at(int slot) {
        while (points.size() <= slot) {
            points.add(new ArrayList<>());
        }
        return points.get(slot);
    }

    void merge(int slot, SortedPoints other, int otherSlot) {
        List<List<Point>> theirs = other.points;
        if (otherSlot < theirs.size()) {
            at(slot).addAll(theirs.get(otherSlot));
        }
    }

    List<Result> results(int slot) {
        if (slot >= points.size() || points.get(slot).isEmpty()) {
            return List.of();
        }
        List<Point> sorted = points.get(slot);
        sorted.sort(order);
        return switch (finish) {
            case MODE -> Result.of(type == FieldType.BOOLEAN ? commonTruth(sorted) : mode(sorted));
            case PERCENTILE -> percentile(sorted);
        };
    }

    /**
     * The value met most often. Of values met equally often, more than once, InfluxDB takes the
     * greatest that was first met before the one below it was last met; if all are met once, the
     * least.
     */
    private static Object mode(List<Point> sorted) {
        Point best = sorted.get(0); // the last of its value
        int bestCount = 1;
        int from = 0;
        while (from < sorted.size()) {
            Point first = sorted.get(from);
            int to = from;
            while (to < sorted.size() && sorted.get(to).value().equals(first.value())) {
                to++;
            }
            int count = to - from;
            boolean sooner = count > 1 && count == bestCount && first.time() <= best.time();
            if (count > bestCount || sooner) {
                best = sorted.get(to - 1);
                bestCount = count;
            }
            from = to;
        }
        return best.value();
    }

    private static boolean commonTruth(List<Point> points) {
        long truths = points.stream().filter(point -> point.value().equals(true)).count();
        return truths >= points.size() - truths;
    }

    private List<Result> percentile(List<Point> sorted) {
        int at = (int) Math.floor(sorted.size() * rank / 100 + 0.5) - 1;
        if (at < 0 || at >= sorted.size()) {
            return List.of();
        }
        Point point = sorted.get(at);
        return List.of(new Result(point.value(), point.time(), point.beside()));
    }
}
