package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.LoserTree;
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
 * where time descends. For one thread.
 */
public final class RowOrder {
    private static final byte[] MISSING = {};

    private final boolean ascending;
    private final List<Text> texts;

    /** Of {@link #texts} the tags before the first field: the same in all rows of a series. */
    private final List<Text> ofSeries;

    /** Columns of texts. */
    private sealed interface Text permits Field, Tags {
        int compare(SeriesCursor one, SeriesCursor other);
    }

    /**
     * @param field which of a run's columns it is
     */
    private record Field(int field) implements Text {
        @Override
        public int compare(SeriesCursor one, SeriesCursor other) {
            return Arrays.compareUnsigned(value(one), value(other));
        }

        private byte[] value(SeriesCursor at) {
            Column column = at.run().columns()[field];
            return column.has(at.row()) ? column.texts()[(int) column.bits()[at.row()]] : MISSING;
        }
    }

    /** Tags that follow one another. */
    private record Tags(TagOrder order) implements Text {
        @Override
        public int compare(SeriesCursor one, SeriesCursor other) {
            return one.sortKey(order).compareTo(other.sortKey(order));
        }
    }

    private RowOrder(boolean ascending, List<Text> texts) {
        this.ascending = ascending;
        this.texts = texts;
        this.ofSeries = texts.stream().takeWhile(Tags.class::isInstance).toList();
    }

    /** Where no column decides, but time and the series' keys alone. */
    public static RowOrder byTime(boolean ascending) {
        return new RowOrder(ascending, List.of());
    }

    /** The order of what a statement shows as it is stored. */
    public static RowOrder of(BoundSelect bound) {
        List<ColumnRef> columns = bound.columns();
        List<Text> texts = new ArrayList<>();
        List<String> tags = new ArrayList<>();
        for (int place :
                IntStream.range(0, columns.size()).boxed().sorted(byName(columns)).toList()) {
            ColumnRef column = columns.get(place);
            if (!column.isText()) {
                break;
            }
            if (column.tag()) {
                tags.add(column.name());
            } else {
                moveTags(tags, texts);
                texts.add(new Field(Each.count(columns.subList(0, place), ColumnRef::field)));
            }
        }
        moveTags(tags, texts);
        return new RowOrder(bound.select().ascending(), List.copyOf(texts));
    }

    private static void moveTags(List<String> tags, List<Text> texts) {
        if (!tags.isEmpty()) {
            int before = Each.count(texts, Tags.class::isInstance);
            texts.add(new Tags(new TagOrder(tags, before)));
            tags.clear();
        }
    }

    private static Comparator<Integer> byName(List<ColumnRef> columns) {
        return Comparator.comparing(place -> columns.get(place).name());
    }

    /** The tags that decide between rows of one time before keys do; empty if a field does too. */
    Optional<List<String>> tags() {
        if (texts.size() > ofSeries.size()) {
            return Optional.empty();
        }
        return Optional.of(texts.isEmpty() ? List.of() : ((Tags) texts.get(0)).order().names());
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
            order = by.get(i).compare(one, other);
        }
        return order;
    }
}
