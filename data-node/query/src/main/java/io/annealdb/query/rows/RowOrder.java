package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The order in which rows of several series follow one another: by time. Rows of one time are told
 * apart as in InfluxDB, by the columns that a statement shows, in order of their names, until one
 * is no text: what then decides it leaves open, and here is the series' key. All of it is reversed
 * where time descends.
 */
public final class RowOrder {
    private static final byte[] MISSING = {};

    private final boolean ascending;
    private final BoundSelect bound;
    private final List<Text> texts;

    /**
     * Of {@link #texts} those before the first field: in all rows of a series they are the same.
     */
    private final List<Text> ofSeries;

    /**
     * A column of texts.
     *
     * @param place among the columns of the statement
     * @param field which of a run's columns it is; -1 for a tag
     */
    private record Text(int place, int field) {
        int compare(SeriesCursor one, SeriesCursor other, BoundSelect bound) {
            if (field >= 0) {
                return Arrays.compareUnsigned(value(one), value(other));
            }
            String tag = one.tags(bound)[place];
            String otherTag = other.tags(bound)[place];
            return (tag == null ? "" : tag).compareTo(otherTag == null ? "" : otherTag);
        }

        private byte[] value(SeriesCursor at) {
            Column column = at.run().columns()[field];
            return column.has(at.row()) ? column.texts()[(int) column.bits()[at.row()]] : MISSING;
        }
    }

    private RowOrder(boolean ascending, BoundSelect bound, List<Text> texts) {
        this.ascending = ascending;
        this.bound = bound;
        this.texts = texts;
        this.ofSeries = texts.stream().takeWhile(text -> text.field < 0).toList();
    }

    /** Where no column decides, but time and the series' keys alone. */
    public static RowOrder byTime(boolean ascending) {
        return new RowOrder(ascending, null, List.of());
    }

    /** The order of what a statement shows as it is stored. */
    public static RowOrder of(BoundSelect bound) {
        List<ColumnRef> columns = bound.columns();
        List<Text> texts = new ArrayList<>();
        for (int place :
                IntStream.range(0, columns.size()).boxed().sorted(byName(columns)).toList()) {
            ColumnRef column = columns.get(place);
            if (!column.isText()) {
                break;
            }
            int field = Each.count(columns.subList(0, place), ColumnRef::field);
            texts.add(new Text(place, column.tag() ? -1 : field));
        }
        return new RowOrder(bound.select().ascending(), bound, List.copyOf(texts));
    }

    private static Comparator<Integer> byName(List<ColumnRef> columns) {
        return Comparator.comparing(place -> columns.get(place).name());
    }

    /** The tags that decide between rows of one time before keys do; empty if a field does too. */
    Optional<List<String>> tags() {
        return texts.size() > ofSeries.size()
                ? Optional.empty()
                : Optional.of(
                        texts.stream().map(tag -> bound.columns().get(tag.place).name()).toList());
    }

    boolean ascending() {
        return ascending;
    }

    /** Times as they ascend in this order. */
    long key(long time) {
        return ascending ? time : ~time;
    }

    /** Puts series in the order of their rows of one time, as far as that is always the same. */
    void sort(List<SeriesCursor> series) {
        Comparator<SeriesCursor> byTexts = (one, other) -> compare(ofSeries, one, other);
        Comparator<SeriesCursor> order = byTexts.thenComparing(cursor -> cursor.run().series());
        series.sort(
                Comparator.comparingInt(SeriesCursor::place)
                        .thenComparing(ascending ? order : order.reversed()));
    }

    /**
     * What decides between rows of one time if the order of series alone does not; else null.
     *
     * @param sorted by {@link #sort}
     */
    LoserTree.Ties ties(List<SeriesCursor> sorted) {
        boolean decided =
                texts.size() == ofSeries.size()
                        || IntStream.range(1, sorted.size())
                                .allMatch(i -> differ(sorted.get(i - 1), sorted.get(i)));
        return decided
                ? null
                : (one, other) -> {
                    int order = compare(texts, sorted.get(one), sorted.get(other));
                    return order == 0 ? one < other : order < 0 == ascending;
                };
    }

    /**
     * Of two rows of one time, whatever their series: less than 0 if the first comes first. Stored
     * rows come before those of a subquery, also where {@link #ties} lets their texts decide: the
     * order of chunks that are merged has to be transitive.
     */
    int compareAtOneTime(SeriesCursor one, SeriesCursor other) {
        if (one.place() != other.place()) {
            return Integer.compare(one.place(), other.place());
        }
        int order = compare(texts, one, other);
        order = order != 0 ? order : one.run().series().compareTo(other.run().series());
        return ascending ? order : -order;
    }

    private boolean differ(SeriesCursor one, SeriesCursor other) {
        return one.place() != other.place() || compare(ofSeries, one, other) != 0;
    }

    private int compare(List<Text> by, SeriesCursor one, SeriesCursor other) {
        int order = 0;
        for (int i = 0; order == 0 && i < by.size(); i++) {
            order = by.get(i).compare(one, other, bound);
        }
        return order;
    }
}
