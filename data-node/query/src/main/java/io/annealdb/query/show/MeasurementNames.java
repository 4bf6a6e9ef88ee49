package io.annealdb.query.show;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.plan.SeriesFilter;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Which measurements a condition on tags means, as InfluxDB reads it: each comparison picks
 * measurements by itself, AND and OR join what was picked. {@code tag != 'x'} picks those that have
 * the tag, and nowhere with that value. They come by name, and are read page by page. For one
 * thread.
 */
final class MeasurementNames extends AbstractIterator<String> {
    /** Heap of a name in the sets that a page is made of. */
    private static final int NAME_BYTES = 256;

    /** A node's part of a page has to fit into a message. */
    private static final int NAMES_MAX = 1 << 17;

    private static final int GROWTH = 16;

    private final OpenShards open;
    private final List<SchemaReader.Place> places;
    private final Expr condition;
    private final QueryContext context;
    private MeasurementRange range;
    private Iterator<String> names;

    /** Up to this name all comparisons of the page are answered in full; null if of all names. */
    private String last;

    /**
     * Reads the first page.
     *
     * @param condition null reads as true
     * @param wanted how many will be read, at most
     */
    MeasurementNames(
            OpenShards open,
            List<SchemaReader.Place> places,
            Expr condition,
            long wanted,
            QueryContext context) {
        this.open = open;
        this.places = places;
        this.condition = condition;
        this.context = context;
        read(null, wanted);
    }

    private void read(String after, long wanted) {
        long fitting = Math.min(NAMES_MAX, context.room().share() / NAME_BYTES);
        range = new MeasurementRange(after, (int) Math.max(1, Math.min(fitting, wanted)));
        names = null; // garbage from here on
        last = null;
        NavigableSet<String> found = meeting(condition);
        names = (last == null ? found : found.headSet(last, true)).iterator();
    }

    @Override
    protected String computeNext() {
        while (!names.hasNext() && last != null) {
            read(last, (long) GROWTH * range.max());
        }
        return names.hasNext() ? names.next() : endOfData();
    }

    /** The measurements of the range that have such a series. */
    private ImmutableSortedSet<String> withSeries(SeriesPredicate series) {
        Union union = new Union();
        for (SchemaReader.Place place : places) {
            SeriesPredicate both = new SeriesPredicate.All(List.of(place.series(), series));
            open.askMerged(place.shards(), new Question.Measurements(both, range), union::add);
        }
        if (union.all.size() == range.max()
                && (last == null || union.all.last().compareTo(last) < 0)) {
            last = union.all.last();
        }
        return union.all;
    }

    /** What sorted sets have in the range; mostly the same names. */
    private final class Union {
        private ImmutableSortedSet<String> all = ImmutableSortedSet.of();

        void add(SortedSet<String> some) {
            if (some.isEmpty() || some.equals(all)) {
                return;
            }
            // Two sorted runs: sorting them is one merge.
            all =
                    ImmutableSortedSet.copyOf(
                            ImmutableList.<String>builderWithExpectedSize(all.size() + some.size())
                                    .addAll(all)
                                    .addAll(some)
                                    .build());
            if (range.after() != null) {
                all = all.tailSet(range.after(), false);
            }
            if (all.size() > range.max()) {
                all = all.headSet(all.asList().get(range.max()));
            }
        }
    }

    private NavigableSet<String> meeting(Expr condition) {
        if (condition instanceof Expr.Paren paren) {
            return meeting(paren.inner());
        }
        if (!(condition instanceof Expr.Binary binary)) {
            return withSeries(series(condition));
        }
        if (!binary.operator().logical()) {
            return compared(binary);
        }
        NavigableSet<String> names = new TreeSet<>(meeting(binary.left()));
        SortedSet<String> others = meeting(binary.right());
        if (binary.operator() == Operator.AND) {
            names.retainAll(others);
        } else {
            names.addAll(others);
        }
        return names;
    }

    private NavigableSet<String> compared(Expr.Binary binary) {
        if (!(binary.left() instanceof Expr.VarRef tag) || tag.name().equals("_name")) {
            return withSeries(series(binary));
        }
        SeriesPredicate tagged = new SeriesPredicate.Not(new SeriesPredicate.TagIs(tag.name(), ""));
        Operator operator = binary.operator();
        boolean negated = operator == Operator.NEQ || operator == Operator.NOT_MATCHES;
        SeriesPredicate matching =
                negated ? new SeriesPredicate.Not(series(binary)) : series(binary);
        NavigableSet<String> names = withSeries(new SeriesPredicate.All(List.of(tagged, matching)));
        if (!negated) {
            return names;
        }
        NavigableSet<String> others = new TreeSet<>(withSeries(tagged));
        others.removeAll(names);
        return others;
    }

    private static SeriesPredicate series(Expr condition) {
        return SeriesFilter.of(condition, name -> false).series();
    }
}
