package io.annealdb.query.show;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.SeriesFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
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

    /** So many comparisons fit into a predicate that nodes of earlier releases take. */
    private static final int TERMS_AT_ONCE = 100;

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
            open.askMerged(place.shards(), new NameQuestion.Measurements(both, range), union::add);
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
        if (binary.operator() == Operator.OR) {
            return meetingAny(binary);
        }
        NavigableSet<String> names = new TreeSet<>(meeting(binary.left()));
        names.retainAll(meeting(binary.right()));
        return names;
    }

    /** The comparisons that pick by one series, as a list of hosts has them, are one question. */
    private NavigableSet<String> meetingAny(Expr.Binary or) {
        NavigableSet<String> names = new TreeSet<>();
        List<SeriesPredicate> picking = new ArrayList<>();
        Deque<Expr> terms = new ArrayDeque<>(List.of(or));
        while (!terms.isEmpty()) {
            Expr term = terms.pop();
            if (term instanceof Expr.Paren paren) {
                terms.push(paren.inner());
            } else if (term instanceof Expr.Binary binary && binary.operator() == Operator.OR) {
                terms.push(binary.right());
                terms.push(binary.left());
            } else if (term instanceof Expr.Binary binary
                    && !binary.operator().logical()
                    && !isNegated(binary)) {
                picking.add(picking(binary));
            } else {
                names.addAll(meeting(term));
            }
        }
        for (List<SeriesPredicate> some : Lists.partition(picking, TERMS_AT_ONCE)) {
            names.addAll(withSeries(new SeriesPredicate.Any(some)));
        }
        return names;
    }

    private NavigableSet<String> compared(Expr.Binary binary) {
        NavigableSet<String> names = withSeries(picking(binary));
        Optional<SeriesPredicate> tagged = tagged(binary);
        if (tagged.isEmpty() || !isNegated(binary)) {
            return names;
        }
        NavigableSet<String> others = new TreeSet<>(withSeries(tagged.get()));
        others.removeAll(names);
        return others;
    }

    /** The series by which a comparison picks measurements; a negated one of a tag, leaves out. */
    private static SeriesPredicate picking(Expr.Binary binary) {
        Optional<SeriesPredicate> tagged = tagged(binary);
        if (tagged.isEmpty()) {
            return series(binary);
        }
        SeriesPredicate matching =
                isNegated(binary) ? new SeriesPredicate.Not(series(binary)) : series(binary);
        return new SeriesPredicate.All(List.of(tagged.get(), matching));
    }

    /** The series that have the tag which is compared; empty if it is none. */
    private static Optional<SeriesPredicate> tagged(Expr.Binary binary) {
        return binary.left() instanceof Expr.VarRef tag && !tag.name().equals("_name")
                ? Optional.of(new SeriesPredicate.Not(new SeriesPredicate.TagIs(tag.name(), "")))
                : Optional.empty();
    }

    private static boolean isNegated(Expr.Binary binary) {
        return binary.operator() == Operator.NEQ || binary.operator() == Operator.NOT_MATCHES;
    }

    private static SeriesPredicate series(Expr condition) {
        return SeriesFilter.of(condition, name -> false).series();
    }
}
