package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The shards that a statement has opened: each source's once, all closed together. */
public final class OpenShards implements AutoCloseable {
    private record Place(String database, String retentionPolicy) {}

    private final ShardCatalog catalog;
    private final Assumptions assumptions;
    private final ReadsAhead reads;
    private final PointBudget budget;
    private final QueryContext context;
    private final long minTime;
    private final long maxTime;
    private final Map<Place, List<ShardSource>> open = new HashMap<>();

    /**
     * @param minTime ns, included
     * @param maxTime ns, included
     */
    public OpenShards(ShardCatalog catalog, QueryContext context, long minTime, long maxTime) {
        this(
                catalog,
                new ReadsAhead(Assumptions.none(catalog), new ReadBudget(context.room())),
                new PointBudget(0),
                context,
                minTime,
                maxTime);
    }

    /**
     * @param reads of the statement; any question may end with an {@link OutdatedPlanException}
     *     until its assumptions are confirmed
     */
    public OpenShards(
            ShardCatalog catalog,
            ReadsAhead reads,
            PointBudget budget,
            QueryContext context,
            long minTime,
            long maxTime) {
        this.catalog = catalog;
        this.assumptions = reads.assumptions();
        this.reads = reads;
        this.budget = budget;
        this.context = context;
        this.minTime = minTime;
        this.maxTime = maxTime;
    }

    /** That of the statement. */
    public PointBudget budget() {
        return budget;
    }

    /** The shards of a source; its own database and policy win over the request's. */
    public List<ShardSource> of(Source.Measurement source) {
        return of(
                context.databaseOr(source.database()), context.policyOr(source.retentionPolicy()));
    }

    /**
     * @param retentionPolicy null for the database's default
     */
    public List<ShardSource> of(String database, String retentionPolicy) {
        Place place = new Place(database, retentionPolicy);
        List<ShardSource> known = open.get(place);
        if (known == null) {
            known = List.copyOf(catalog.open(database, retentionPolicy, minTime, maxTime));
            open.put(place, known);
        }
        return known;
    }

    /** As {@link ShardCatalog#ask}, until the statement is to end. */
    public <A> void ask(
            List<ShardSource> shards, Question<A> question, BiConsumer<ShardSource, A> each) {
        context.checkCancelled();
        assumptions.ask(new Inquiry<>(shards, question, untilCancelled(each)));
    }

    /** Several questions in one round trip. */
    public <A> void ask(List<Inquiry<A>> inquiries) {
        context.checkCancelled();
        assumptions.ask(
                Each.map(
                        inquiries,
                        one ->
                                new Inquiry<>(
                                        one.shards(), one.question(), untilCancelled(one.each()))));
    }

    /**
     * Has each node say in one message what little its shards have to read.
     *
     * @param each may take answers of other shards too
     */
    public <A> void readLittle(
            List<ShardSource> shards, ShortRead<A> form, BiConsumer<ShardSource, A> each) {
        context.checkCancelled();
        reads.read(shards, form, untilCancelled(each));
    }

    /** Announces a call of {@link #readLittle}, so that it shares a round trip with others. */
    public void expect(List<ShardSource> shards, ShortRead<?> form) {
        reads.expect(shards, form);
    }

    /** As {@link ReadsAhead#probe}. */
    public ReadsAhead.Probe probe(Runnable announcing) {
        context.checkCancelled();
        return reads.probe(announcing);
    }

    /** Whether a short read may save a round trip: it checks what is assumed, or was expected. */
    public boolean prefersShortReads() {
        return assumptions.anyUnchecked() || reads.expectsAny();
    }

    private <A> BiConsumer<ShardSource, A> untilCancelled(BiConsumer<ShardSource, A> each) {
        return (shard, answer) -> {
            each.accept(shard, answer);
            context.checkCancelled();
        };
    }

    private <A> Consumer<A> untilCancelled(Consumer<A> each) {
        return each.andThen(answer -> context.checkCancelled());
    }

    /** Asks one shard, unless the statement is to end. */
    public <A> A ask(ShardSource shard, Question<A> question) {
        context.checkCancelled();
        assumptions.check();
        return shard.ask(question);
    }

    /** As {@link ShardCatalog#prefetch(List, TotalsQuestion)}. */
    public Prefetch prefetch(List<ShardSource> inOrder, TotalsQuestion question) {
        assumptions.check();
        return inOrder.size() < 2 ? Prefetch.NONE : catalog.prefetch(inOrder, question);
    }

    /** As {@link ShardCatalog#prefetch(List, ShardContent.Scan)}. */
    public Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
        assumptions.check();
        return inOrder.size() < 2 ? Prefetch.NONE : catalog.prefetch(inOrder, scan);
    }

    /**
     * Asks for the names in several shards, which each node merges.
     *
     * @param each takes parts of the union; they may overlap
     */
    public <A> void askMerged(
            List<ShardSource> shards, NameQuestion<A> question, Consumer<A> each) {
        context.checkCancelled();
        assumptions.union(shards, question, untilCancelled(each));
    }

    /** As {@link #ask}, for series that are likely to be few, and may be assumed. */
    public void firstPages(
            List<ShardSource> shards,
            NameQuestion.Series question,
            BiConsumer<ShardSource, Page<SeriesKey>> each) {
        context.checkCancelled();
        assumptions.firstPages(shards, question, untilCancelled(each));
    }

    /**
     * One page of the names that some shards have together.
     *
     * @param question makes the question for the page that is wanted
     */
    public <T extends Page.Name<T>> Page<T> mergedPage(
            List<ShardSource> shards,
            Page.Wanted<T> wanted,
            Function<Page.Wanted<T>, NameQuestion<Page<T>>> question) {
        Page.Builder<T> merged = new Page.Builder<>(wanted);
        askMerged(shards, question.apply(wanted), merged::add);
        return merged.build();
    }

    /**
     * The fields that each shard has of a measurement.
     *
     * @param withTags whether its tags are wanted too
     */
    public void columns(
            List<ShardSource> shards,
            String measurement,
            FieldChoice choice,
            boolean withTags,
            Consumer<ColumnQuestion.MeasurementColumns> each) {
        context.checkCancelled();
        ColumnQuestion<?> question =
                withTags
                        ? new ColumnQuestion.Columns(measurement, choice)
                        : new ColumnQuestion.Fields(measurement, choice);
        assumptions.columns(shards, question, untilCancelled(each));
    }

    /** As {@link ShardCatalog#knownNames}. */
    public Optional<KnownNames> knownNames() {
        return catalog.knownNames();
    }

    /** As {@link ShardCatalog#isElsewhere}. */
    public boolean isElsewhere(ShardSource shard) {
        return catalog.isElsewhere(shard);
    }

    /** Whether any of those that are open {@link #isElsewhere}. */
    public boolean anyElsewhere() {
        return Iterables.any(Iterables.concat(open.values()), catalog::isElsewhere);
    }

    /** As {@link ShardCatalog#areOnOneNode}. */
    public boolean areOnOneNode(List<ShardSource> shards) {
        return catalog.areOnOneNode(shards);
    }

    @Override
    public void close() {
        List<ShardSource> all = new ArrayList<>();
        open.values().forEach(all::addAll);
        open.clear();
        all.forEach(ShardSource::close);
    }
}
