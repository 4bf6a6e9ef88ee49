package io.annealdb.query.show;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.TagValue;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.SeriesFilter;
import io.annealdb.query.plan.TimeSplit;
import io.annealdb.query.plan.Times;
import io.annealdb.query.regex.GoRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads what series and fields the shards of a database hold: those of all its retention policies,
 * unless a source names one. Conditions read every name as a tag's, as in InfluxDB. Closed after
 * use.
 */
final class SchemaReader implements AutoCloseable {
    /** A name in a set or a map, and in the answer, beside its letters. */
    private static final int NAME_BYTES = 200;

    private final MetadataCatalog metadata;
    private final QueryContext context;
    private final String database;
    private final Expr condition;
    private final OpenShards open;
    private final NamesInTime names;
    private final boolean everyPolicy;

    /** A source's name or expression, and the shards it is looked for in. */
    private record Place(SeriesPredicate measurement, List<ShardSource> shards) {}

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
     * @param max only the first so many are needed; more may come
     */
    SortedSet<String> measurements(List<Source.Measurement> sources, int max) {
        List<Place> places = places(sources);
        int each = MeasurementNames.isUnion(condition) ? max : Integer.MAX_VALUE;
        return new MeasurementNames(series -> withSeries(places, series, each)).meeting(condition);
    }

    private SortedSet<String> withSeries(List<Place> places, SeriesPredicate series, int max) {
        Union names = new Union();
        for (Place place : places) {
            open.askMerged(
                    place.shards,
                    new Question.Measurements(
                            new SeriesPredicate.All(List.of(place.measurement, series)), max),
                    names::add);
        }
        return names.all;
    }

    /** Of sorted sets, which mostly have the same names. */
    private final class Union {
        private SortedSet<String> all = ImmutableSortedSet.of();

        void add(SortedSet<String> some) {
            if (some.isEmpty() || some.equals(all)) {
                return;
            }
            SortedSet<String> before = all;
            // Two sorted runs: sorting them is one merge.
            all =
                    ImmutableSortedSet.copyOf(
                            ImmutableList.<String>builderWithExpectedSize(all.size() + some.size())
                                    .addAll(all)
                                    .addAll(some)
                                    .build());
            context.hold(heapBytes(all) - heapBytes(before));
        }
    }

    private static long heapBytes(Set<String> names) {
        long bytes = 0;
        for (String name : names) {
            bytes += NAME_BYTES + name.length();
        }
        return bytes;
    }

    private void addAll(Set<String> some, Set<String> names) {
        for (String name : some) {
            if (names.add(name)) {
                hold(name);
            }
        }
    }

    private void hold(String name) {
        context.hold(NAME_BYTES + name.length());
    }

    /**
     * @param search tells every value, in any order
     */
    PagedNames<TagValue> held(Consumer<Consumer<TagValue>> search) {
        return new PagedNames<>(List.of(new HeldNames<>(context::hold, search)), context);
    }

    /** The tags that series have, whether they match or not. */
    SortedSet<String> everyTag(List<Source.Measurement> sources) {
        SortedSet<String> tags = new TreeSet<>();
        for (Place place : places(sources)) {
            open.askMerged(
                    place.shards,
                    new Question.TagKeys(place.measurement),
                    keys -> keys.values().forEach(tags::addAll));
        }
        return tags;
    }

    /** Measurements that have a series which matches. */
    SortedSet<String> measurementsOfSeries(List<Source.Measurement> sources) {
        Union names = new Union();
        forEachPlace(
                sources,
                UnaryOperator.identity(),
                (shards, predicate) ->
                        open.askMerged(shards, new Question.Measurements(predicate), names::add));
        return names.all;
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
        List<PagedNames.Source<SeriesKey>> all = new ArrayList<>();
        forEachPlace(
                sources, change, (shards, predicate) -> all.add(names.series(shards, predicate)));
        return new PagedNames<>(all, context);
    }

    /** About how many series match. */
    long seriesCount(List<Source.Measurement> sources) {
        List<Place> places = places(sources);
        if (places.size() == 1 && open.areOnOneNode(places.get(0).shards)) {
            List<Long> counts = new ArrayList<>();
            count(sources, true, part -> counts.add(part.exact()));
            counts.removeIf(count -> count == 0);
            // After a failover several nodes may have counted, and their series may be the same.
            if (counts.size() <= 1) {
                return counts.isEmpty() ? 0 : counts.get(0);
            }
        }
        SeriesSketch all = new SeriesSketch();
        count(sources, false, all::merge);
        return all.estimate();
    }

    private void count(
            List<Source.Measurement> sources, boolean alone, Consumer<SeriesSketch> each) {
        forEachPlace(
                sources,
                UnaryOperator.identity(),
                (shards, predicate) ->
                        open.askMerged(shards, new Question.SeriesCount(predicate, alone), each));
    }

    /** By measurement: the tags of series that match. */
    SortedMap<String, SortedSet<String>> tagKeys(List<Source.Measurement> sources) {
        SortedMap<String, SortedSet<String>> out = new TreeMap<>();
        BiConsumer<String, Set<String>> found =
                (name, keys) -> addAll(keys, out.computeIfAbsent(name, n -> new TreeSet<>()));
        forEachPlace(
                sources,
                UnaryOperator.identity(),
                (shards, predicate) ->
                        names.ask(
                                shards,
                                new Question.TagKeys(predicate),
                                tags -> tags.forEach(found)));
        return out;
    }

    /** The values that series which match have. */
    PagedNames<TagValue> tagValues(
            List<Source.Measurement> sources,
            KeyFilter keys,
            UnaryOperator<SeriesPredicate> change) {
        List<PagedNames.Source<TagValue>> all = new ArrayList<>();
        forEachPlace(
                sources,
                change,
                (shards, predicate) -> {
                    Set<String> wanted =
                            keys.named().orElseGet(() -> picked(keys, shards, predicate));
                    if (!wanted.isEmpty()) {
                        all.add(names.tagValues(shards, predicate, wanted));
                    }
                });
        return new PagedNames<>(all, context);
    }

    /** Of the tags that matching series have, those that a filter picks. */
    private Set<String> picked(KeyFilter keys, List<ShardSource> shards, SeriesPredicate series) {
        Set<String> picked = new TreeSet<>();
        open.askMerged(
                shards,
                new Question.TagKeys(series),
                tags -> tags.values().forEach(picked::addAll));
        picked.removeIf(keys.negate());
        return picked;
    }

    private void forEachPlace(
            List<Source.Measurement> sources,
            UnaryOperator<SeriesPredicate> change,
            BiConsumer<List<ShardSource>, SeriesPredicate> each) {
        SeriesPredicate tagged = SeriesFilter.of(onTags(condition), name -> false).series();
        for (Place place : places(sources)) {
            SeriesPredicate predicate =
                    condition == null
                            ? place.measurement
                            : new SeriesPredicate.All(
                                    List.of(place.measurement, change.apply(tagged)));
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
                        .anyMatch(
                                side ->
                                        side instanceof Expr.StringLiteral
                                                || side instanceof Expr.Regex);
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
    SortedMap<String, SortedMap<String, SortedSet<FieldType>>> fields(
            List<Source.Measurement> sources) {
        SortedMap<String, SortedMap<String, SortedSet<FieldType>>> out = new TreeMap<>();
        forEachPlace(
                sources,
                UnaryOperator.identity(),
                (shards, predicate) ->
                        open.askMerged(
                                shards,
                                new Question.FieldsByMeasurement(predicate),
                                some -> some.forEach((name, fields) -> add(name, fields, out))));
        return out;
    }

    private void add(
            String measurement,
            Map<String, Set<FieldType>> fields,
            Map<String, SortedMap<String, SortedSet<FieldType>>> out) {
        Map<String, SortedSet<FieldType>> all =
                out.computeIfAbsent(
                        measurement,
                        name -> {
                            hold(name);
                            return new TreeMap<>();
                        });
        fields.forEach((name, types) -> all.computeIfAbsent(name, this::noTypes).addAll(types));
    }

    private SortedSet<FieldType> noTypes(String field) {
        hold(field);
        return new TreeSet<>();
    }

    private List<Place> places(List<Source.Measurement> sources) {
        if (sources.isEmpty()) {
            return List.of(new Place(new SeriesPredicate.Every(), shardsOf(database)));
        }
        return sources.stream().map(source -> new Place(named(source), shardsOf(source))).toList();
    }

    private static SeriesPredicate named(Source.Measurement source) {
        return source.name() != null
                ? new SeriesPredicate.MeasurementIs(source.name())
                : new SeriesPredicate.MeasurementMatches(GoRegex.compile(source.regex()));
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
