package io.annealdb.query.show;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.partial.DistinctTexts;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * SHOW … CARDINALITY. What InfluxDB estimates is of all policies, the rest of the default one; of
 * that only series are estimated here, where they are many and nodes may have the same.
 */
public final class Cardinalities {
    private final ShardCatalog shards;
    private final MetadataCatalog metadata;
    private final QueryContext context;

    public Cardinalities(ShardCatalog shards, MetadataCatalog metadata, QueryContext context) {
        this.shards = shards;
        this.metadata = metadata;
        this.context = context;
    }

    public QueryResult of(ShowStatement.Cardinality show) {
        refuseTime(show);
        boolean estimated =
                show.counted() == ShowStatement.Counted.MEASUREMENT
                        || show.counted() == ShowStatement.Counted.SERIES;
        boolean whole = show.sources().isEmpty() && show.condition() == null;
        boolean unlimited = show.limit() == 0 && show.offset() == 0;
        boolean estimate = estimated && !show.exact() && whole && unlimited;
        return new SchemaReader(
                        shards, metadata, context, show.database(), show.condition(), estimate)
                .streamed(reader -> tables(show, estimate, reader));
    }

    private Iterator<ResultSeries> tables(
            ShowStatement.Cardinality show, boolean estimate, SchemaReader reader) {
        if (estimate && !metadata.databases().contains(reader.database())) {
            return total(true, 0, show);
        }
        if (!show.dimensions().isEmpty()) {
            return new GroupedCardinalities(show, reader).tables(context);
        }
        List<Source.Measurement> sources = show.sources();
        return switch (show.counted()) {
            case MEASUREMENT ->
                    total(estimate, Iterators.size(reader.measurementsOfSeries(sources)), show);
            case SERIES ->
                    estimate
                            ? total(true, reader.cardinality(sources).estimate(), show)
                            : series(show, reader);
            case TAG_KEY -> counts(reader.tagKeys(sources), Set::size, show);
            case FIELD_KEY -> counts(reader.fields(sources), Map::size, show);
            case TAG_VALUES -> counted(measurementOfEachValue(show, reader), name -> name, show);
        };
    }

    /** Counted in the indexes of nodes where these can; else series are listed. */
    private Iterator<ResultSeries> series(ShowStatement.Cardinality show, SchemaReader reader) {
        return reader.cardinality(show.sources())
                .byMeasurement(context)
                .flatMap(this::ifAllKnown)
                .map(counts -> counts(counts, show))
                .orElseGet(
                        () -> counted(reader.series(show.sources()), SeriesKey::measurement, show));
    }

    private Optional<DistinctTexts> ifAllKnown(Iterator<Map.Entry<String, Long>> measurements) {
        QueryContext attempt = context.part();
        DistinctTexts counts = new DistinctTexts(attempt);
        while (measurements.hasNext()) {
            Map.Entry<String, Long> each = measurements.next();
            if (each.getValue() == NameQuestion.SeriesCounts.UNKNOWN) {
                attempt.room().close();
                return Optional.empty();
            }
            counts.add(each.getKey().getBytes(StandardCharsets.UTF_8), each.getValue());
        }
        return Optional.of(counts);
    }

    /** A value that several of the tags have counts once. */
    private Iterator<String> measurementOfEachValue(
            ShowStatement.Cardinality show, SchemaReader reader) {
        KeyFilter keys = KeyFilter.of(show.keys());
        Iterator<TagValue> values =
                TagValueReader.values(reader, show.sources(), keys, true, Long.MAX_VALUE);
        if (keys.named().filter(named -> named.size() == 1).isPresent()) {
            return Iterators.transform(values, TagValue::measurement);
        }
        DistinctTexts distinct = new DistinctTexts(context);
        values.forEachRemaining(each -> {
            ByteWriter text = new ByteWriter(0);
            text.writeText(each.measurement());
            text.writeText(each.value());
            distinct.add(text.toBytes());
        });
        return Iterators.transform(
                distinct.sorted(),
                each -> new ByteReader(each.text(), 0, each.text().length).readText());
    }

    /** In InfluxDB's words, whether EXACT was written or not; of tag values it takes any time. */
    private static void refuseTime(ShowStatement.Cardinality show) {
        if (show.counted() != ShowStatement.Counted.TAG_VALUES) {
            String exact = show.counted() == ShowStatement.Counted.FIELD_KEY ? "" : " EXACT";
            TimeRefusal.check("SHOW " + show.counted() + exact + " CARDINALITY", show.condition());
        }
    }

    /** How many of some names each measurement has. Its names need not follow one another. */
    private <T> Iterator<ResultSeries> counted(
            Iterator<T> names, Function<T, String> measurementOf, ShowStatement.Cardinality show) {
        DistinctTexts counts = new DistinctTexts(context);
        PeekingIterator<String> measurements =
                Iterators.peekingIterator(Iterators.transform(names, measurementOf::apply));
        while (measurements.hasNext()) {
            String name = measurements.next();
            long run = 1;
            for (; measurements.hasNext() && measurements.peek().equals(name); run++) {
                measurements.next();
            }
            counts.add(name.getBytes(StandardCharsets.UTF_8), run);
        }
        return counts(counts, show);
    }

    private static Iterator<ResultSeries> counts(
            DistinctTexts counts, ShowStatement.Cardinality show) {
        return counts(
                Iterators.transform(
                        counts.sorted(),
                        each ->
                                Map.entry(
                                        new String(each.text(), StandardCharsets.UTF_8),
                                        each.count())),
                Long::longValue,
                show);
    }

    private static Iterator<ResultSeries> total(
            boolean estimate, long count, ShowStatement.Cardinality show) {
        List<Object[]> rows = rows(count, show);
        return rows.isEmpty() || !estimate && count == 0
                ? Collections.emptyIterator()
                : Iterators.singletonIterator(
                        ResultSeries.table(
                                null,
                                List.of(estimate ? "cardinality estimation" : "count"),
                                rows));
    }

    /** A table for each measurement that has any. */
    private static <V> Iterator<ResultSeries> counts(
            Iterator<Map.Entry<String, V>> measurements,
            ToLongFunction<V> countOf,
            ShowStatement.Cardinality show) {
        return Rows.tables(
                measurements,
                List.of("count"),
                value -> {
                    long count = countOf.applyAsLong(value);
                    return count > 0 ? rows(count, show) : List.of();
                });
    }

    private static List<Object[]> rows(long count, ShowStatement.Cardinality show) {
        return Rows.slice(Rows.of(List.of(count)), show.limit(), show.offset());
    }
}
