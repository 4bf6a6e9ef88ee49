package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.Page;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The shards that a statement has opened: each source's once, all closed together. */
public final class OpenShards implements AutoCloseable {
    private record Place(String database, String retentionPolicy) {}

    private final ShardCatalog catalog;
    private final QueryContext context;
    private final long minTime;
    private final long maxTime;
    private final Map<Place, List<ShardSource>> open = new HashMap<>();

    /** Of the shards that were not asked for theirs. */
    private final Map<ShardSource, Map<String, Set<FieldType>>> fieldsBefore = new HashMap<>();

    private final Map<ShardSource, SortedSet<String>> tagsBefore = new HashMap<>();

    /**
     * @param minTime ns, included
     * @param maxTime ns, included
     */
    public OpenShards(ShardCatalog catalog, QueryContext context, long minTime, long maxTime) {
        this.catalog = catalog;
        this.context = context;
        this.minTime = minTime;
        this.maxTime = maxTime;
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
        if (shards.isEmpty()) {
            return;
        }
        catalog.ask(
                shards,
                question,
                (shard, answer) -> {
                    each.accept(shard, answer);
                    context.checkCancelled();
                });
    }

    /** Asks one shard, unless the statement is to end. */
    public <A> A ask(ShardSource shard, Question<A> question) {
        context.checkCancelled();
        return shard.ask(question);
    }

    /** As {@link ShardCatalog#prefetch(List, Question.Totals)}. */
    public Prefetch prefetch(List<ShardSource> inOrder, Question.Totals question) {
        return inOrder.size() < 2 ? Prefetch.NONE : catalog.prefetch(inOrder, question);
    }

    /** As {@link ShardCatalog#prefetch(List, ShardContent.Scan)}. */
    public Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
        return inOrder.size() < 2 ? Prefetch.NONE : catalog.prefetch(inOrder, scan);
    }

    /**
     * Asks for the names in several shards, which each node merges.
     *
     * @param each takes parts of the union; they may overlap
     */
    public <A> void askMerged(
            List<ShardSource> shards, Question.Names<A> question, Consumer<A> each) {
        ask(shards, new Question.Merged<>(question), (shard, part) -> each.accept(part));
    }

    /**
     * One page of the names that some shards have together.
     *
     * @param question makes the question for the page that is wanted
     */
    public <T extends Page.Name<T>> Page<T> mergedPage(
            List<ShardSource> shards,
            Page.Wanted<T> wanted,
            Function<Page.Wanted<T>, Question.Names<Page<T>>> question) {
        Page.Builder<T> merged = new Page.Builder<>(wanted);
        askMerged(shards, question.apply(wanted), merged::add);
        return merged.build();
    }

    /**
     * The fields that shards have of a measurement.
     *
     * @param before whether those will do that a shard had when it was asked last
     */
    public void fields(
            List<ShardSource> shards,
            String measurement,
            boolean before,
            BiConsumer<ShardSource, Map<String, Set<FieldType>>> each) {
        List<ShardSource> asked = new ArrayList<>();
        // Where all copies are here, asking them costs less than finding out what has changed.
        boolean unasked = before && Iterables.any(shards, catalog::isElsewhere);
        for (ShardSource shard : shards) {
            Optional<Map<String, Set<FieldType>>> known =
                    unasked ? catalog.fieldsBefore(shard, measurement) : Optional.empty();
            if (known.isPresent()) {
                fieldsBefore.put(shard, known.get());
                each.accept(shard, known.get());
            } else {
                asked.add(shard);
            }
        }
        ask(asked, new Question.Fields(measurement), each);
    }

    /** As {@link #fields}, with the tags. */
    public void columns(
            List<ShardSource> shards,
            String measurement,
            boolean before,
            Consumer<Question.MeasurementColumns> each) {
        List<ShardSource> asked = new ArrayList<>();
        boolean unasked = before && Iterables.any(shards, catalog::isElsewhere);
        for (ShardSource shard : shards) {
            Optional<Question.MeasurementColumns> known =
                    unasked ? catalog.columnsBefore(shard, measurement) : Optional.empty();
            if (known.isPresent()) {
                fieldsBefore.put(shard, known.get().fields());
                tagsBefore.put(shard, known.get().tags());
                each.accept(known.get());
            } else {
                asked.add(shard);
            }
        }
        ask(asked, new Question.Columns(measurement), (shard, columns) -> each.accept(columns));
    }

    /** As {@link ShardCatalog#isElsewhere}. */
    public boolean isElsewhere(ShardSource shard) {
        return catalog.isElsewhere(shard);
    }

    /** As {@link ShardCatalog#areOnOneNode}. */
    public boolean areOnOneNode(List<ShardSource> shards) {
        return catalog.areOnOneNode(shards);
    }

    /** Whether some fields are of a while ago. */
    public boolean hasFieldsBefore() {
        return !fieldsBefore.isEmpty();
    }

    /**
     * Whether a shard still has the fields that the statement was planned with.
     *
     * @param now those that it has
     */
    public boolean isAsPlanned(ShardSource shard, Map<String, Set<FieldType>> now) {
        return fieldsBefore.getOrDefault(shard, now).equals(now);
    }

    /** Whether some tags are of a while ago. */
    public boolean hasTagsBefore() {
        return !tagsBefore.isEmpty();
    }

    /** Whether a shard still has the fields and tags that the statement was planned with. */
    public boolean isAsPlanned(ShardSource shard, Question.MeasurementColumns now) {
        return isAsPlanned(shard, now.fields())
                && tagsBefore.getOrDefault(shard, now.tags()).equals(now.tags());
    }

    @Override
    public void close() {
        List<ShardSource> all = new ArrayList<>();
        open.values().forEach(all::addAll);
        open.clear();
        all.forEach(ShardSource::close);
    }
}
