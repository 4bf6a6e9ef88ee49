package io.annealdb.query.statement;

import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.exec.MeasurementPages;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.TimeSplit;
import io.annealdb.query.plan.Times;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A delete tells series by their tags. A condition on a value would remove too much, since no tag
 * has it: the first shard that holds a measurement with such a field refuses the statement.
 */
public final class DeleteCheck {
    private final ShardCatalog shards;
    private final MetadataCatalog metadata;
    private final QueryContext context;

    public DeleteCheck(ShardCatalog shards, MetadataCatalog metadata, QueryContext context) {
        this.shards = shards;
        this.metadata = metadata;
        this.context = context;
    }

    /**
     * Whether there may be anything to delete: not where values are compared that nothing has.
     *
     * @throws QueryException with InfluxDB's text, where a shard would have to look at values
     */
    public boolean passes(DeletingStatement.Delete statement) {
        TimeSplit where = TimeSplit.of(statement.condition(), context.now());
        if (where.rest() == null) {
            return true;
        }
        long first = where.min() == null ? Times.MIN : where.min();
        long last = where.max() == null ? Times.MAX : where.max();
        if (first <= last) {
            SeriesPredicate series = DeletePlan.measurements(statement.sources());
            String database = context.databaseOr(null);
            try (OpenShards open = new OpenShards(shards, context, first, last)) {
                for (MetadataCatalog.Policy policy : metadata.policies(database)) {
                    check(open, open.of(database, policy.name()), series, where.rest());
                }
            }
        }
        return !DeletePlan.comparesValues(where.rest(), Set.of());
    }

    /** Each node merges the fields of its shards; only a refusal has to name one of them. */
    private void check(
            OpenShards open, List<ShardSource> held, SeriesPredicate series, Expr condition) {
        Iterator<Map.Entry<String, Map<String, Set<FieldType>>>> merged =
                new MeasurementPages<>(
                        context,
                        MeasurementPage::ofFields,
                        page ->
                                open.askMerged(
                                        held,
                                        new NameQuestion.FieldsByMeasurement(series, page.range()),
                                        page::addAll));
        if (Iterators.any(
                merged, each -> DeletePlan.comparesValues(condition, each.getValue().keySet()))) {
            checkEach(open, held, series, condition);
        }
    }

    private void checkEach(
            OpenShards open, List<ShardSource> held, SeriesPredicate series, Expr condition) {
        new MeasurementPages<>(
                        context,
                        MeasurementPage::ofFields,
                        page ->
                                open.ask(
                                        held,
                                        new NameQuestion.FieldsByMeasurement(series, page.range()),
                                        (shard, fields) -> {
                                            check(shard, fields.values(), condition);
                                            page.addAll(fields);
                                        }))
                .forEachRemaining(checked -> {});
    }

    private static void check(
            ShardSource shard,
            Collection<Map<String, Set<FieldType>>> ofMeasurements,
            Expr condition) {
        for (Map<String, Set<FieldType>> fields : ofMeasurements) {
            if (DeletePlan.comparesValues(condition, fields.keySet())) {
                throw new QueryException("shard " + shard.shard() + ": " + DeletePlan.REFUSAL);
            }
        }
    }
}
