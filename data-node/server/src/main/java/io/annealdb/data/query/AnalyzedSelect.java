package io.annealdb.data.query;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.show.GoDuration;
import io.annealdb.query.statement.SelectExecutor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;

/**
 * EXPLAIN ANALYZE: answers a SELECT to its end, throws the rows away, and says what took how long:
 * planning, execution, and each shard at the node that was read.
 */
final class AnalyzedSelect {
    private final MeasuredCatalog shards;
    private final ClusterImage image;
    private final InstantSource clock;

    AnalyzedSelect(ShardCatalog shards, ClusterImage image, InstantSource clock) {
        this.shards = new MeasuredCatalog(shards, clock);
        this.image = image;
        this.clock = clock;
    }

    QueryResult run(SelectStatement select, QueryContext context) {
        Instant start = clock.instant();
        long series = 0;
        long rows = 0;
        Instant planned;
        // Without assumptions, whose check would make reading a part of planning.
        try (QueryResult answer = new SelectExecutor(shards).prepare(select, context)) {
            planned = clock.instant();
            while (answer.hasNext()) {
                Iterator<Object[]> each = answer.next().rows();
                series++;
                while (each.hasNext()) {
                    each.next();
                    rows++;
                }
            }
        }
        Instant end = clock.instant();
        TextTree tree = new TextTree(".");
        TextTree top = tree.add("select");
        top.add("execution_time", time(Duration.between(planned, end)));
        top.add("planning_time", time(Duration.between(start, planned)));
        top.add("total_time", time(Duration.between(start, end)));
        top.add("series", series);
        top.add("rows", rows);
        TextTree cursor = top.add("build_cursor");
        cursor.add("labels").add("statement", select);
        shards.shards().forEach(shard -> add(shard, cursor));
        return QueryResult.of(
                List.of(
                        ResultSeries.table(
                                null,
                                List.of("EXPLAIN ANALYZE"),
                                tree.lines().stream().map(line -> new Object[] {line}).toList())));
    }

    private void add(MeasuredShard shard, TextTree to) {
        TextTree iterator = to.add("create_iterator");
        TextTree labels = iterator.add("labels");
        labels.add("shard_id", shard.shard());
        labels.add("node", name(shard.source().owner()));
        iterator.add("scans", shard.scans());
        iterator.add("rows_read", shard.rows());
        iterator.add("aggregated_there", shard.totals());
        iterator.add("read_time", time(shard.time()));
    }

    private String name(NodeId owner) {
        if (owner == null) {
            return "none";
        }
        return image.dataNode(owner).map(node -> node.name()).orElse(owner.toString());
    }

    private static String time(Duration duration) {
        return GoDuration.of(Math.max(0, duration.toNanos()));
    }
}
