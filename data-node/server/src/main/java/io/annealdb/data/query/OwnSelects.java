package io.annealdb.data.query;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.NodeId;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.statement.SelectExecutor;
import io.annealdb.query.statement.ShowExecutor;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Executes SELECT and SHOW, and nothing else, over the shards of a small cluster that others do not
 * see.
 */
public final class OwnSelects implements Statements {
    /** Of a node that has all shards itself. */
    public static final Peers NO_PEERS =
            node -> {
                throw new PeerException(node, PeerException.Kind.UNREACHABLE, "there is no peer");
            };

    private final ClusterView cluster;
    private final ClusterShards shards;
    private final QueryRegistry running;
    private final InstantSource clock;

    /**
     * @param own this node's copies
     */
    public OwnSelects(
            ClusterView cluster, NodeId self, ShardReads own, Peers peers, InstantSource clock) {
        MetricRegistry unseen = new MetricRegistry();
        this.cluster = cluster;
        this.shards =
                new ClusterShards(
                        cluster,
                        self,
                        own,
                        shard -> "",
                        peers,
                        OwnerChoice.unwatched(self, new PeerHealth(unseen)),
                        work -> {},
                        clock);
        this.running = new QueryRegistry(self, QuerySettings.UNBOUNDED, clock, unseen);
        this.clock = clock;
    }

    @Override
    public RunningQuery begin(Supplier<String> text, String database) {
        return running.begin(text, database);
    }

    @Override
    public StatementAnswer execute(
            Statement statement, QueryRequest request, RunningQuery running) {
        ShardReadings readings = new ShardReadings(request, running, text -> text);
        QueryContext context =
                new QueryContext(
                        request.database(),
                        request.retentionPolicy(),
                        clock.millis() * 1_000_000,
                        QueryLimits.NONE,
                        running.cancelled(),
                        readings.room(),
                        readings::note);
        ShardCatalog sources = shards.readBy(readings);
        QueryResult result;
        if (statement instanceof ShowStatement show) {
            ImageCatalog metadata = new ImageCatalog(cluster, request.access());
            result = new ShowExecutor(sources, metadata).execute(show, context);
        } else if (statement instanceof SelectStatement select && select.into() == null) {
            result = new SelectExecutor(sources).execute(select, context);
        } else {
            throw new QueryException("not a statement that only reads: " + statement);
        }
        return new ShardedAnswer(result, readings, context.room());
    }
}
