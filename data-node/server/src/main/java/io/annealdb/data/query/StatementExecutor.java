package io.annealdb.data.query;

import io.annealdb.data.image.ClusterView;
import io.annealdb.data.monitor.MonitorTables;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.data.write.DeleteWriter;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.meta.client.MetaService;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DropShard;
import io.annealdb.proto.MetaCommand;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.QueryResult;
import io.annealdb.query.RunSink;
import io.annealdb.query.ast.AccountStatement;
import io.annealdb.query.ast.DatabaseStatement;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.ast.ExplainStatement;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ServerStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.statement.DeleteCheck;
import io.annealdb.query.statement.SelectExecutor;
import io.annealdb.query.statement.ShowExecutor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Executes statements for the whole cluster, from any of its nodes. Any thread may use it.
 *
 * <pre>
 *   SELECT, SHOW ─▶ query executors ─▶ {@link ClusterShards} ─▶ own copies, peers
 *   SELECT … INTO ─▶ the same ─▶ {@link SelectInto} ─▶ PointsWriter
 *   DELETE, DROP of series and measurements ─▶ DeleteWriter
 *   CREATE, ALTER, DROP of databases and policies ─▶ {@link ClusterStatements} ─▶ meta
 *   continuous queries ─▶ {@link ContinuousQueryStatements} ─▶ meta
 *   SHOW QUERIES, KILL QUERY ─▶ {@link ClusterQueries} ─▶ {@link QueryRegistry} of each node
 *   users and their privileges ─▶ {@link AccountStatements} ─▶ meta
 * </pre>
 */
public final class StatementExecutor implements Statements {
    private static final long NS_PER_S = 1_000_000_000;

    private final ClusterShards shards;
    private final ClusterView cluster;
    private final ClusterChanges atMeta;
    private final ClusterStatements changes;
    private final ContinuousQueryStatements continuous;
    private final AccountStatements accounts;
    private final SubscriptionStatements subscriptions;
    private final ClusterQueries queries;
    private final PointDeletions deletions;
    private final SelectInto into;
    private final QuerySettings settings;
    private final QueryRegistry running;
    private final MonitorTables monitor;
    private final InstantSource clock;

    /**
     * @param own this node's copies
     * @param ownTrouble why this node's copy of a shard is not whole; empty if it is
     * @param random draws the salts of passwords
     * @param helpers ask peers, beside the thread that runs a statement
     */
    public StatementExecutor(
            ClusterView cluster,
            MetaService meta,
            NodeId self,
            ShardReads own,
            Function<ShardId, String> ownTrouble,
            Peers peers,
            PeerHealth health,
            OwnerChoice choice,
            DeleteWriter deletes,
            PointsWriter points,
            QuerySettings settings,
            QueryRegistry running,
            MonitorTables monitor,
            InstantSource clock,
            RandomGenerator random,
            Executor helpers) {
        this.shards =
                new ClusterShards(cluster, self, own, ownTrouble, peers, choice, helpers, clock);
        this.cluster = cluster;
        this.atMeta =
                new ClusterChanges(
                        meta, cluster, new ImageSpread(self, cluster, peers, health), clock);
        this.changes = new ClusterStatements(atMeta);
        this.continuous = new ContinuousQueryStatements(atMeta, cluster);
        this.subscriptions = new SubscriptionStatements(atMeta);
        this.accounts = new AccountStatements(atMeta, cluster, random);
        this.queries = new ClusterQueries(self, running, cluster, peers, health, helpers);
        this.deletions = new PointDeletions(deletes);
        this.into = new SelectInto(points, helpers);
        this.settings = settings;
        this.running = running;
        this.monitor = monitor;
        this.clock = clock;
    }

    @Override
    public RunningQuery begin(Supplier<String> text, String database) {
        return running.begin(text, database);
    }

    @Override
    public RunningQuery beginAboutQueries(Supplier<String> text, String database) {
        return running.beginBeyondLimit(text, database);
    }

    @Override
    public StatementAnswer execute(
            Statement statement, QueryRequest request, RunningQuery running) {
        return execute(statement, request, running, false);
    }

    @Override
    public StatementAnswer prepare(
            Statement statement, QueryRequest request, RunningQuery running) {
        return execute(statement, request, running, true);
    }

    @Override
    public Set<ShardId> scan(
            SelectStatement select, QueryRequest request, RunningQuery running, RunSink runs) {
        ShardReadings readings = new ShardReadings(request, running, this::withNames);
        QueryContext context = contextOf(request, readings);
        try (QueryMemory.Room room = context.room()) {
            new SelectExecutor(shards.readBy(readings)).scan(select, context, runs);
            return readings.incomplete().keySet();
        }
    }

    @Override
    public Joint beginTogether(
            List<Statement> statements, QueryRequest request, RunningQuery running) {
        List<SelectStatement> selects = JointSelects.firstOf(statements);
        if (selects.size() < 2
                || request.mode() != ReadMode.CLUSTER
                || cluster.image().dataNodes().size() < 2) {
            return Joint.NONE;
        }
        return JointSelects.begin(
                selects, new JointRequest(request, running), shards, running.room());
    }

    private final class JointRequest implements JointSelects.Request {
        private final QueryRequest request;
        private final RunningQuery running;
        private final Set<NodeId> unreachable = new HashSet<>();

        JointRequest(QueryRequest request, RunningQuery running) {
            this.request = request;
            this.running = running;
        }

        @Override
        public ShardReadings readings() {
            return new ShardReadings(
                    request, running, StatementExecutor.this::withNames, unreachable);
        }

        @Override
        public QueryContext contextOf(ShardReadings readings) {
            return StatementExecutor.this.contextOf(request, readings);
        }

        @Override
        public StatementAnswer alone(SelectStatement select, boolean readLater) {
            return execute(select, request, readings(), readLater);
        }
    }

    private String withNames(String text) {
        return cluster.image().withNames(text);
    }

    private QueryContext contextOf(QueryRequest request, ShardReadings readings) {
        return new QueryContext(
                request.database(),
                request.retentionPolicy(),
                nowNanos(),
                settings.limits(),
                readings.query().cancelled(),
                readings.room(),
                readings::note);
    }

    private StatementAnswer execute(
            Statement statement, QueryRequest request, RunningQuery running, boolean readLater) {
        // A delete goes to all nodes, so what it checks is not that of one.
        QueryRequest reading =
                statement instanceof DeletingStatement ? request.ofCluster() : request;
        return execute(
                statement,
                request,
                new ShardReadings(reading, running, this::withNames),
                readLater);
    }

    private StatementAnswer execute(
            Statement statement, QueryRequest request, ShardReadings readings, boolean readLater) {
        QueryContext context = contextOf(request, readings);
        context.checkCancelled();
        ImageCatalog catalog = new ImageCatalog(cluster, request.access());
        try {
            return new ShardedAnswer(
                    answer(statement, context, catalog, readings, readLater),
                    readings,
                    context.room());
        } catch (RuntimeException | Error e) {
            context.room().close(); // what it has spilled would stay on the disk
            throw e;
        }
    }

    private QueryResult answer(
            Statement statement,
            QueryContext context,
            MetadataCatalog catalog,
            ShardReadings readings,
            boolean readLater) {
        ShardCatalog sources = shards.readBy(readings);
        if (statement instanceof SelectStatement select) {
            return select(select, context, sources, readLater);
        }
        if (statement instanceof ExplainStatement explain) {
            return explain.analyze()
                    ? new AnalyzedSelect(sources, cluster.image(), clock)
                            .run(explain.select(), context)
                    : new SelectExecutor(sources).explain(explain.select(), context);
        }
        if (statement instanceof ShowStatement.Queries) {
            return queries.show();
        }
        if (statement instanceof ShowStatement.Stats stats) {
            return QueryResult.of(monitor.statistics(stats.module()));
        }
        if (statement instanceof ShowStatement.Diagnostics diagnostics) {
            return QueryResult.of(monitor.diagnostics(diagnostics.module()));
        }
        if (statement instanceof ShowStatement show) {
            return new ShowExecutor(sources, catalog).execute(show, context);
        }
        if (statement instanceof ServerStatement.KillQuery kill) {
            queries.kill(kill);
            return QueryResult.of(List.of());
        }
        cluster.awaitStartOfMeta(); // all others need it
        if (statement instanceof DatabaseStatement change) {
            changes.execute(change);
            return QueryResult.of(List.of());
        }
        if (statement instanceof AccountStatement change) {
            accounts.execute(change);
            return QueryResult.of(List.of());
        }
        if (statement instanceof DeletingStatement.DropShard drop) {
            atMeta.make(
                    MetaCommand.newBuilder()
                            .setDropShard(DropShard.newBuilder().setShardId(drop.id())));
            return QueryResult.of(List.of());
        }
        if (statement instanceof DeletingStatement removal) {
            deletions.execute(
                    removal, new DeleteCheck(sources, catalog, context), readings, context);
            return QueryResult.of(List.of());
        }
        if (statement instanceof ServerStatement.CreateContinuousQuery create) {
            continuous.create(create);
            return QueryResult.of(List.of());
        }
        if (statement instanceof ServerStatement.DropContinuousQuery drop) {
            continuous.drop(drop);
            return QueryResult.of(List.of());
        }
        if (statement instanceof ServerStatement.CreateSubscription create) {
            subscriptions.create(create);
            return QueryResult.of(List.of());
        }
        if (statement instanceof ServerStatement.DropSubscription drop) {
            subscriptions.drop(drop);
            return QueryResult.of(List.of());
        }
        throw new QueryException("not supported by this version of AnnealDB: " + statement);
    }

    private QueryResult select(
            SelectStatement select, QueryContext context, ShardCatalog sources, boolean readLater) {
        SystemSources.refuse(select.sources());
        SelectExecutor executor = new SelectExecutor(sources);
        QueryResult answer =
                readLater ? executor.prepare(select, context) : executor.execute(select, context);
        if (select.into() == null) {
            return answer;
        }
        try (answer) {
            return into.write(answer, select.into(), context);
        }
    }

    private long nowNanos() {
        Instant now = clock.instant();
        return now.getEpochSecond() * NS_PER_S + now.getNano();
    }
}
