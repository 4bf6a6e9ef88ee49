package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.RunSink;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SeriesBound;
import io.annealdb.query.rows.SeriesLimits;
import io.annealdb.query.rows.WholeSeries;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored rows that a SELECT of fields reads, series by series instead of as its answer. It has
 * no subquery, function, GROUP BY, limit or descending order. For one thread.
 */
final class SeriesScan {
    private final QueryContext context;
    private final List<MeasurementRead> reads;

    /**
     * Makes the short reads.
     *
     * @throws QueryException if there are more series than a statement may read
     */
    SeriesScan(SelectPlan plan, QueryContext context) {
        this.context = context;
        List<MeasurementRead> all = new ArrayList<>();
        for (SelectPlan.Part part : plan.parts()) {
            all.addAll(MeasurementRead.together(readsOf(part, plan.shards())));
        }
        RowFetch fetch = new RowFetch(plan.shards(), context);
        if (all.size() > 1 && plan.shards().anyElsewhere()) {
            fetch.expect(all, Long.MAX_VALUE);
        }
        this.reads = fetch.of(all, Long.MAX_VALUE);
    }

    private List<MeasurementRead> readsOf(SelectPlan.Part part, OpenShards shards) {
        List<ColumnRef> fields = Each.filter(part.bound().columns(), ColumnRef::field);
        List<MeasurementRead> each = MeasurementRead.giving(part.reads(), fields, context);
        QueryContext checked = SeriesBound.checked(each, shards, context);
        if (SeriesLimits.of(part.bound(), checked).any()) {
            QueryContext listing = checked.part();
            try (QueryMemory.Room room = listing.room()) {
                GroupChoice.of(each, part.bound(), shards, listing); // for its count alone
            }
        }
        return each;
    }

    /** As {@link WholeSeries#read}; once. */
    void forEach(RunSink each) {
        reads.forEach(read -> WholeSeries.read(read, context, each));
    }
}
