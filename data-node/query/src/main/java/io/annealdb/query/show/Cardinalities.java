package io.annealdb.query.show;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.exec.ShardCatalog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * SHOW … CARDINALITY. What InfluxDB estimates is of all policies, the rest of the default one; of
 * that only series are estimated here, where they are many in several shards.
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
        try (SchemaReader reader =
                new SchemaReader(
                        shards, metadata, context, show.database(), show.condition(), estimate)) {
            if (estimate && !metadata.databases().contains(reader.database())) {
                return QueryResult.of(total(true, 0, show));
            }
            if (!show.dimensions().isEmpty()) {
                return QueryResult.of(
                        new GroupedCardinalities(show, reader).tables(context), () -> {});
            }
            return QueryResult.of(ungrouped(show, estimate, reader));
        }
    }

    private static List<ResultSeries> ungrouped(
            ShowStatement.Cardinality show, boolean estimate, SchemaReader reader) {
        return switch (show.counted()) {
            case MEASUREMENT ->
                    total(estimate, reader.measurementsOfSeries(show.sources()).size(), show);
            case SERIES ->
                    estimate
                            ? total(true, reader.seriesCount(show.sources()), show)
                            : tables(
                                    count(reader.series(show.sources()), SeriesKey::measurement),
                                    show);
            case TAG_KEY -> {
                SortedMap<String, Long> counts = new TreeMap<>();
                reader.tagKeys(show.sources())
                        .forEach((name, keys) -> counts.put(name, (long) keys.size()));
                yield tables(counts, show);
            }
            case FIELD_KEY -> {
                SortedMap<String, Long> counts = new TreeMap<>();
                reader.fields(show.sources())
                        .forEach((name, fields) -> counts.put(name, (long) fields.size()));
                yield tables(counts, show);
            }
            case TAG_VALUES ->
                    tables(
                            count(
                                    TagValueReader.values(
                                            reader,
                                            show.sources(),
                                            KeyFilter.of(show.keys()),
                                            true),
                                    TagValue::measurement),
                            show);
        };
    }

    /** In InfluxDB's words, whether EXACT was written or not; of tag values it takes any time. */
    private static void refuseTime(ShowStatement.Cardinality show) {
        if (show.counted() != ShowStatement.Counted.TAG_VALUES) {
            String exact = show.counted() == ShowStatement.Counted.FIELD_KEY ? "" : " EXACT";
            TimeRefusal.check("SHOW " + show.counted() + exact + " CARDINALITY", show.condition());
        }
    }

    private static <T> SortedMap<String, Long> count(
            Iterator<T> names, Function<T, String> measurement) {
        SortedMap<String, Long> counts = new TreeMap<>();
        names.forEachRemaining(name -> counts.merge(measurement.apply(name), 1L, Long::sum));
        return counts;
    }

    private static List<ResultSeries> total(
            boolean estimate, long count, ShowStatement.Cardinality show) {
        List<Object[]> rows = Rows.slice(Rows.of(List.of(count)), show.limit(), show.offset());
        return rows.isEmpty() || !estimate && count == 0
                ? List.of()
                : List.of(
                        ResultSeries.table(
                                null,
                                List.of(estimate ? "cardinality estimation" : "count"),
                                rows));
    }

    private static List<ResultSeries> tables(
            SortedMap<String, Long> counts, ShowStatement.Cardinality show) {
        List<ResultSeries> out = new ArrayList<>();
        counts.forEach(
                (name, count) -> {
                    List<Object[]> rows =
                            Rows.slice(Rows.of(List.of(count)), show.limit(), show.offset());
                    if (count > 0 && !rows.isEmpty()) {
                        out.add(ResultSeries.table(name, List.of("count"), rows));
                    }
                });
        return out;
    }
}
