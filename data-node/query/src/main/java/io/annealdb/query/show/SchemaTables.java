package io.annealdb.query.show;

import com.google.common.collect.Iterators;
import com.google.common.math.LongMath;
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
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The tables of SHOW that come from the series and fields of shards, read as they are sent. */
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
    public QueryResult measurements(ShowStatement.Measurements show) {
        TimeRefusal.check("SHOW MEASUREMENTS", show.condition());
        refuseFieldComparisons(show.condition(), true);
        List<Source.Measurement> sources =
                show.source() == null ? List.of() : List.of(show.source());
        long wanted = rowsRead(show.limit(), show.offset());
        return reader(show.database(), show.condition())
                .streamed(reader ->
                        metadata.databases().contains(reader.database())
                                ? column(
                                        "measurements",
                                        "name",
                                        Rows.slice(
                                                reader.measurements(sources, wanted),
                                                show.limit(),
                                                show.offset()))
                                : Collections.emptyIterator());
    }

    private static long rowsRead(long limit, long offset) {
        return limit == 0 ? Long.MAX_VALUE : LongMath.saturatedAdd(limit, offset);
    }

    /** SLIMIT and SOFFSET have no effect, as in InfluxDB. */
    public QueryResult tagKeys(ShowStatement.TagKeys show) {
        refuseFieldComparisons(show.condition(), false);
        return reader(show.database(), show.condition())
                .streamed(reader ->
                        Rows.tables(
                                reader.tagKeys(show.sources()),
                                List.of("tagKey"),
                                keys -> Rows.slice(Rows.of(keys), show.limit(), show.offset())));
    }

    /** A table a measurement. */
    public QueryResult tagValues(ShowStatement.TagValues show) {
        refuseFieldComparisons(show.condition(), false);
        return reader(show.database(), show.condition())
                .streamed(reader ->
                        new TagValueTables(
                                TagValueReader.values(
                                        reader,
                                        show.sources(),
                                        KeyFilter.of(show.keys()),
                                        false,
                                        rowsRead(show.limit(), show.offset())),
                                show.limit(),
                                show.offset()));
    }

    public QueryResult fieldKeys(ShowStatement.FieldKeys show) {
        return new SchemaReader(shards, metadata, context, show.database(), null, false)
                .streamed(reader ->
                        Rows.tables(
                                reader.fields(show.sources()),
                                List.of("fieldKey", "fieldType"),
                                fields ->
                                        Rows.slice(
                                                fieldRows(fields), show.limit(), show.offset())));
    }

    private static List<Object[]> fieldRows(Map<String, Set<FieldType>> fields) {
        List<Object[]> rows = new ArrayList<>();
        new TreeMap<>(fields)
                .forEach((name, types) ->
                        types.stream()
                                .map(FieldType::influxName)
                                .sorted()
                                .forEach(type -> rows.add(new Object[] {name, type})));
        return rows;
    }

    public QueryResult series(ShowStatement.Series show) {
        refuseFieldComparisons(show.condition(), false);
        long read = rowsRead(show.limit(), show.offset());
        return reader(show.database(), show.condition())
                .streamed(reader ->
                        column(
                                null,
                                "key",
                                Iterators.transform(
                                        Rows.slice(
                                                reader.firstSeries(show.sources(), read),
                                                show.limit(),
                                                show.offset()),
                                        SeriesKey::toString)));
    }

    /** A table of one column; none without values. */
    private static Iterator<ResultSeries> column(
            String table, String column, Iterator<String> values) {
        if (!values.hasNext()) {
            return Collections.emptyIterator();
        }
        return Iterators.singletonIterator(
                ResultSeries.table(
                        table,
                        List.of(column),
                        Iterators.transform(values, value -> new Object[] {value})));
    }

    private SchemaReader reader(String database, Expr condition) {
        return new SchemaReader(shards, metadata, context, database, condition, true);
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
