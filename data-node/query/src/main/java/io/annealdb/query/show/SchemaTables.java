package io.annealdb.query.show;

import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.ShardCatalog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;

/** The tables of SHOW that come from the series and fields of shards. */
public final class SchemaTables {
    private final ShardCatalog shards;
    private final MetadataCatalog metadata;
    private final QueryContext context;

    public SchemaTables(ShardCatalog shards, MetadataCatalog metadata, QueryContext context) {
        this.shards = shards;
        this.metadata = metadata;
        this.context = context;
    }

    /** An unknown database has no measurements: so says InfluxDB, here alone. */
    public List<ResultSeries> measurements(ShowStatement.Measurements show) {
        TimeRefusal.check("SHOW MEASUREMENTS", show.condition());
        refuseFieldComparisons(show.condition(), true);
        try (SchemaReader reader = reader(show.database(), show.condition())) {
            if (!metadata.databases().contains(reader.database())) {
                return List.of();
            }
            List<Source.Measurement> sources =
                    show.source() == null ? List.of() : List.of(show.source());
            int max =
                    show.limit() == 0
                            ? Integer.MAX_VALUE
                            : Ints.saturatedCast(
                                    LongMath.saturatedAdd(show.limit(), show.offset()));
            List<String> names = List.copyOf(reader.measurements(sources, max));
            return table(
                    "measurements",
                    List.of("name"),
                    Rows.of(Rows.slice(names, show.limit(), show.offset())));
        }
    }

    /** SLIMIT and SOFFSET have no effect, as in InfluxDB. */
    public List<ResultSeries> tagKeys(ShowStatement.TagKeys show) {
        refuseFieldComparisons(show.condition(), false);
        try (SchemaReader reader = reader(show.database(), show.condition())) {
            List<ResultSeries> out = new ArrayList<>();
            reader.tagKeys(show.sources())
                    .forEach(
                            (measurement, keys) ->
                                    out.addAll(
                                            table(
                                                    measurement,
                                                    List.of("tagKey"),
                                                    Rows.slice(
                                                            Rows.of(keys),
                                                            show.limit(),
                                                            show.offset()))));
            return out;
        }
    }

    /** A table a measurement, with as many rows as there are: they are read on the way. */
    public QueryResult tagValues(ShowStatement.TagValues show) {
        refuseFieldComparisons(show.condition(), false);
        return streamed(
                reader(show.database(), show.condition()),
                reader ->
                        new TagValueTables(
                                TagValueReader.values(
                                        reader, show.sources(), KeyFilter.of(show.keys()), false),
                                show.limit(),
                                show.offset()));
    }

    private static QueryResult streamed(
            SchemaReader reader, Function<SchemaReader, Iterator<ResultSeries>> tables) {
        try {
            return QueryResult.of(tables.apply(reader), reader::close);
        } catch (RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    public List<ResultSeries> fieldKeys(ShowStatement.FieldKeys show) {
        try (SchemaReader reader =
                new SchemaReader(shards, metadata, context, show.database(), null, false)) {
            List<ResultSeries> out = new ArrayList<>();
            reader.fields(show.sources())
                    .forEach(
                            (measurement, fields) ->
                                    out.addAll(
                                            table(
                                                    measurement,
                                                    List.of("fieldKey", "fieldType"),
                                                    Rows.slice(
                                                            fieldRows(fields),
                                                            show.limit(),
                                                            show.offset()))));
            return out;
        }
    }

    private static List<Object[]> fieldRows(SortedMap<String, SortedSet<FieldType>> fields) {
        List<Object[]> rows = new ArrayList<>();
        fields.forEach(
                (name, types) ->
                        types.stream()
                                .map(FieldType::influxName)
                                .sorted()
                                .forEach(type -> rows.add(new Object[] {name, type})));
        return rows;
    }

    /** As many rows as there are: they are read on the way. */
    public QueryResult series(ShowStatement.Series show) {
        refuseFieldComparisons(show.condition(), false);
        return streamed(
                reader(show.database(), show.condition()),
                reader -> {
                    PagedNames<SeriesKey> series = reader.series(show.sources());
                    Iterator<SeriesKey> keys = Rows.slice(series, show.limit(), show.offset());
                    return keys.hasNext()
                            ? List.of(keysOf(keys)).iterator()
                            : Collections.emptyIterator();
                });
    }

    private static ResultSeries keysOf(Iterator<SeriesKey> series) {
        return ResultSeries.table(
                null,
                List.of("key"),
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return series.hasNext();
                    }

                    @Override
                    public Object[] next() {
                        return new Object[] {series.next().toString()};
                    }
                });
    }

    private SchemaReader reader(String database, Expr condition) {
        return new SchemaReader(shards, metadata, context, database, condition, true);
    }

    /** No rows: no table. */
    private static List<ResultSeries> table(
            String name, List<String> columns, List<Object[]> rows) {
        return rows.isEmpty() ? List.of() : List.of(ResultSeries.table(name, columns, rows));
    }

    /** Where series are meant, a comparison must be one of tags; InfluxDB's words. */
    private static void refuseFieldComparisons(Expr condition, boolean stringsOnly) {
        if (condition instanceof Expr.Paren paren) {
            refuseFieldComparisons(paren.inner(), stringsOnly);
        } else if (condition instanceof Expr.Binary binary) {
            if (binary.operator().logical()) {
                refuseFieldComparisons(binary.left(), stringsOnly);
                refuseFieldComparisons(binary.right(), stringsOnly);
                return;
            }
            boolean ordered =
                    binary.operator().comparison()
                            && binary.operator() != binary.operator().mirrored();
            boolean ofTime = isTime(binary.left()) || isTime(binary.right());
            if (ordered && !ofTime) {
                throw new QueryException("invalid tag comparison operator");
            }
            boolean equality =
                    binary.operator() == Operator.EQ || binary.operator() == Operator.NEQ;
            if (stringsOnly && equality && !(binary.left() instanceof Expr.VarRef)) {
                throw new QueryException(
                        "left side of '" + binary.operator().text() + "' must be a tag key");
            }
            if (stringsOnly && equality && !(binary.right() instanceof Expr.StringLiteral)) {
                throw new QueryException(
                        "right side of '"
                                + binary.operator().text()
                                + "' must be a tag value string");
            }
        }
    }

    private static boolean isTime(Expr expr) {
        return expr instanceof Expr.VarRef ref && ref.isTime();
    }
}
