package io.annealdb.query.show;

import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.MeasurementPages;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.NamedMeasurements;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.SeriesFilter;
import io.annealdb.query.plan.TimeSplit;
import io.annealdb.query.plan.Times;
import io.annealdb.query.regex.GoRegex;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads what series and fields the shards of a database hold: those of all its retention policies,
 * unless a source names one. Conditions read every name as a tag's, as in InfluxDB. Closed after
 * use.
 */
final class SchemaReader implements AutoCloseable {
    private final MetadataCatalog metadata;
    private final QueryContext context;
    private final String database;
    private final Expr condition;
    private final OpenShards open;
    private final NamesInTime names;
    private final boolean everyPolicy;

    /** Some series, and the shards they are looked for in. */
    record Place(SeriesPredicate series, List<ShardSource> shards) {}

    /**
     * @param where null without; of series, tags and their values those are read that have a point
     *     in its times
     * @param everyPolicy whether a source that names no policy is looked for in all of them; else
     *     in the default one, as where series are counted
     */
    SchemaReader(
            ShardCatalog shards,
            MetadataCatalog metadata,
            QueryContext context,
            String database,
            Expr where,
            boolean everyPolicy) {
        this.everyPolicy = everyPolicy;
        this.metadata = metadata;
        this.context = context;
        this.database = context.databaseOr(database);
        TimeSplit split = TimeSplit.of(where, context.now());
        this.condition = split.rest();
        long min = split.min() == null ? Times.MIN : split.min();
        long max = split.max() == null ? Times.MAX : split.max();
        this.open = new OpenShards(shards, context, min, max);
        this.names =
                new NamesInTime(
                        open,
                        split.min() == null ? Long.MIN_VALUE : min,
                        split.max() == null ? Long.MAX_VALUE : max);
    }

    /** Tables that are read as they are asked for; this reader is closed with them. */
    QueryResult streamed(Function<SchemaReader, Iterator<ResultSeries>> tables) {
        try {
            return QueryResult.of(tables.apply(this), this::close);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    String database() {
        return database;
    }

    /** The condition without time; null if nothing is left. */
    Expr condition() {
        return condition;
    }

    /**
     * Measurements that meet the condition, which must speak of tags alone.
     *
     * @param wanted how many will be read, at most
     */
    Iterator<String> measurements(List<Source.Measurement> sources, long wanted) {
        return new MeasurementNames(open, places(sources), condition, wanted, context);
    }

    /**
     * @param search tells every value, in any order
     */
    PagedNames<TagValue> held(Consumer<Consumer<TagValue>> search) {
        return new PagedNames<>(List.of(new HeldNames<>(context::hold, search)), context);
    }

    /** The tags that series have, whether they match or not. */
    SortedSet<String> everyTag(List<Source.Measurement> sources) {
        return everyTagIn(places(sources));
    }

    private SortedSet<String> everyTagIn(List<Place> places) {
        SortedSet<String> tags = new TreeSet<>();
        for (Place place : places) {
            open.askMerged(place.shards, new NameQuestion.AllTags(place.series), tags::addAll);
        }
        return tags;
    }

    /** Measurements that have a series which matches. */
    Iterator<String> measurementsOfSeries(List<Source.Measurement> sources) {
        return new MeasurementNames(open, matching(sources), null, Long.MAX_VALUE, context);
    }

    /** The series that match. */
    PagedNames<SeriesKey> series(List<Source.Measurement> sources) {
        return series(sources, UnaryOperator.identity());
    }

    /**
     * @param change what becomes of the condition's predicate before it is asked
     */
    PagedNames<SeriesKey> series(
            List<Source.Measurement> sources, UnaryOperator<SeriesPredicate> change) {
        return new PagedNames<>(seriesPages(sources, change), context);
    }

    /** The series that match, of which only so many will be read. */
    PagedNames<SeriesKey> firstSeries(List<Source.Measurement> sources, long count) {
        return PagedNames.first(seriesPages(sources, UnaryOperator.identity()), count, context);
    }

    private List<PagedNames.Source<SeriesKey>> seriesPages(
            List<Source.Measurement> sources, UnaryOperator<SeriesPredicate> change) {
        List<PagedNames.Source<SeriesKey>> all = new ArrayList<>();
        forEachPlace(
                sources, change, (shards, predicate) -> all.add(names.series(shards, predicate)));
        return all;
    }

    /** Of the series that match. */
    SeriesCardinality cardinality(List<Source.Measurement> sources) {
        return new SeriesCardinality(open, matching(sources));
    }

    /** By measurement: the tags of series that match. */
    Iterator<Map.Entry<String, SortedSet<String>>> tagKeys(List<Source.Measurement> sources) {
        List<Place> places = matching(sources);
        return new MeasurementPages<SortedSet<String>>(
                context,
                range -> new MeasurementPage<>(range, Set::size, SchemaReader::union),
                page -> {
                    for (Place place : places) {
                        names.ask(
                                place.shards,
                                new NameQuestion.TagKeys(place.series, page.range()),
                                page::addAll);
                    }
                });
    }

    private static SortedSet<String> union(SortedSet<String> some, SortedSet<String> others) {
        if (some.containsAll(others)) {
            return some;
        }
        SortedSet<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    /**
     * The values that series which match have.
     *
     * @param valuesMax as that of {@link NameQuestion.TagValues}
     */
    PagedNames<TagValue> tagValues(
            List<Source.Measurement> sources,
            KeyFilter keys,
            UnaryOperator<SeriesPredicate> change,
            long valuesMax) {
        List<PagedNames.Source<TagValue>> all = new ArrayList<>();
        forEachPlace(
                sources,
                change,
                (shards, predicate) -> {
                    Set<String> wanted =
                            keys.named().orElseGet(() -> picked(keys, shards, predicate));
                    if (!wanted.isEmpty()) {
                        List<NamesInTime.Tagged> one =
                                List.of(new NamesInTime.Tagged(predicate, wanted));
                        all.add(names.tagValues(shards, one, valuesMax));
                    }
                });
        return PagedNames.inLargePages(all, context);
    }

    /**
     * The same where each tag has a condition of its own, in place of the statement's.
     *
     * @param conditions by tag
     */
    PagedNames<TagValue> tagValues(
            List<Source.Measurement> sources,
            Map<String, SeriesPredicate> conditions,
            long valuesMax) {
        List<PagedNames.Source<TagValue>> all = new ArrayList<>();
        for (Place place : places(sources)) {
            List<NamesInTime.Tagged> parts = new ArrayList<>();
            conditions.forEach((tag, series) ->
                    parts.add(
                            new NamesInTime.Tagged(
                                    new SeriesPredicate.All(List.of(place.series, series)),
                                    Set.of(tag))));
            all.add(names.tagValues(place.shards, parts, valuesMax));
        }
        return PagedNames.inLargePages(all, context);
    }

    /** Of the tags that matching series have, those that a filter picks. */
    private Set<String> picked(KeyFilter keys, List<ShardSource> shards, SeriesPredicate series) {
        Set<String> picked = everyTagIn(List.of(new Place(series, shards)));
        picked.removeIf(keys.negate());
        return picked;
    }

    /** The series of the sources that meet the condition. */
    private List<Place> matching(List<Source.Measurement> sources) {
        List<Place> places = new ArrayList<>();
        forEachPlace(
                sources,
                UnaryOperator.identity(),
                (shards, predicate) -> places.add(new Place(predicate, shards)));
        return places;
    }

    private void forEachPlace(
            List<Source.Measurement> sources,
            UnaryOperator<SeriesPredicate> change,
            BiConsumer<List<ShardSource>, SeriesPredicate> each) {
        SeriesPredicate tagged = SeriesFilter.of(onTags(condition), name -> false).series();
        for (Place place : places(sources)) {
            SeriesPredicate predicate =
                    condition == null
                            ? place.series
                            : new SeriesPredicate.All(List.of(place.series, change.apply(tagged)));
            context.checkCancelled();
            each.accept(place.shards, predicate);
        }
    }

    /** Every name is read as a tag's, in comparisons with a text; see {@link #withoutText}. */
    private Expr onTags(Expr expr) {
        if (expr instanceof Expr.Paren paren) {
            return onTags(paren.inner());
        }
        if (!(expr instanceof Expr.Binary binary)) {
            return expr;
        }
        if (binary.operator().logical()) {
            return new Expr.Binary(
                    binary.operator(), onTags(binary.left()), onTags(binary.right()));
        }
        boolean text =
                Stream.of(binary.left(), binary.right())
                        .anyMatch(side ->
                                side instanceof Expr.StringLiteral || side instanceof Expr.Regex);
        return text ? binary : withoutText(binary);
    }

    /**
     * What InfluxDB makes of the rest: where series are counted, nothing is equal. Elsewhere two
     * names, such as a text in the wrong quotes, ask for series that have both tags, or the first
     * alone; all else is true.
     */
    private Expr withoutText(Expr.Binary binary) {
        if (!everyPolicy) {
            return new Expr.BooleanLiteral(binary.operator() == Operator.NEQ);
        }
        if (!(binary.left() instanceof Expr.VarRef && binary.right() instanceof Expr.VarRef)) {
            return new Expr.BooleanLiteral(true);
        }
        Expr none = new Expr.StringLiteral("");
        Operator right = binary.operator() == Operator.EQ ? Operator.NEQ : Operator.EQ;
        return new Expr.Binary(
                Operator.AND,
                new Expr.Binary(Operator.NEQ, binary.left(), none),
                new Expr.Binary(right, binary.right(), none));
    }

    /**
     * The fields by measurement, each with every type it has somewhere: in shards that hold a
     * series which matches.
     */
    Iterator<Map.Entry<String, Map<String, Set<FieldType>>>> fields(
            List<Source.Measurement> sources) {
        List<Place> places = matching(sources);
        return new MeasurementPages<>(
                context,
                MeasurementPage::ofFields,
                page -> {
                    for (Place place : places) {
                        open.askMerged(
                                place.shards,
                                new NameQuestion.FieldsByMeasurement(place.series, page.range()),
                                page::addAll);
                    }
                });
    }

    /** All series of the sources; those that are named in the same shards share a place. */
    private List<Place> places(List<Source.Measurement> sources) {
        if (sources.isEmpty()) {
            return List.of(new Place(new SeriesPredicate.Every(), shardsOf(database)));
        }
        Map<List<ShardSource>, Set<String>> names = new LinkedHashMap<>();
        List<Place> places = new ArrayList<>();
        for (Source.Measurement source : sources) {
            List<ShardSource> shards = shardsOf(source);
            if (source.name() != null) {
                names.computeIfAbsent(shards, first -> new TreeSet<>()).add(source.name());
            } else {
                places.add(
                        new Place(
                                new SeriesPredicate.MeasurementMatches(
                                        GoRegex.compile(source.regex())),
                                shards));
            }
        }
        names.forEach((shards, some) ->
                NamedMeasurements.predicates(some)
                        .forEach(series -> places.add(new Place(series, shards))));
        return places;
    }

    private List<ShardSource> shardsOf(Source.Measurement source) {
        String from = source.database() == null ? database : source.database();
        return source.retentionPolicy() == null
                ? shardsOf(from)
                : open.of(from, source.retentionPolicy());
    }

    private List<ShardSource> shardsOf(String from) {
        if (!everyPolicy) {
            return open.of(
                    from, from.equals(context.database()) ? context.retentionPolicy() : null);
        }
        List<ShardSource> all = new ArrayList<>();
        metadata.policies(from).forEach(policy -> all.addAll(open.of(from, policy.name())));
        return all;
    }

    @Override
    public void close() {
        open.close();
    }
}
