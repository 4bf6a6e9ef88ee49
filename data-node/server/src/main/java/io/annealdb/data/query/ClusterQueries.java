package io.annealdb.data.query;

import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.QueryInfo;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.ServerStatement;
import io.annealdb.query.show.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SHOW QUERIES and KILL QUERY: the queries of all nodes that live, from any of them. */
final class ClusterQueries {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterQueries.class);

    /** InfluxDB's, and at the end the node that runs the query. */
    private static final List<String> COLUMNS =
            List.of("qid", "query", "database", "duration", "status", "host");

    private final NodeId self;
    private final QueryRegistry own;
    private final ClusterView cluster;
    private final Peers peers;
    private final PeerHealth health;
    private final Executor helpers;

    ClusterQueries(
            NodeId self,
            QueryRegistry own,
            ClusterView cluster,
            Peers peers,
            PeerHealth health,
            Executor helpers) {
        this.self = self;
        this.own = own;
        this.cluster = cluster;
        this.peers = peers;
        this.health = health;
        this.helpers = helpers;
    }

    /** A node that does not answer is left out: whatever it runs, nobody can reach it. */
    QueryResult show() {
        List<Object[]> rows = new ArrayList<>();
        List<DataNodeInfo> nodes = List.copyOf(cluster.image().dataNodes());
        Iterator<List<QueryInfo>> running = queriesOf(nodes).iterator();
        for (DataNodeInfo node : nodes) {
            for (QueryInfo query : running.next()) {
                rows.add(
                        new Object[] {
                            query.id(),
                            query.text(),
                            query.database(),
                            GoDuration.of(rounded(query.duration())),
                            query.killed() ? "killed" : "running",
                            node.name()
                        });
            }
        }
        return QueryResult.of(List.of(ResultSeries.table(null, COLUMNS, rows)));
    }

    /** All are asked at once. */
    private List<List<QueryInfo>> queriesOf(List<DataNodeInfo> nodes) {
        List<Callable<List<QueryInfo>>> calls = new ArrayList<>();
        nodes.forEach(node -> calls.add(() -> queriesOf(node.id())));
        return new SharedWork<>(calls).finish(helpers, calls.size());
    }

    private List<QueryInfo> queriesOf(NodeId node) {
        if (node.equals(self)) {
            return own.running();
        }
        if (!health.live(node)) {
            return List.of();
        }
        try {
            return peers.peer(node).runningQueries();
        } catch (PeerException e) {
            LOG.debug("SHOW QUERIES goes on without a node", e);
            return List.of();
        }
    }

    /** Down to whole seconds, milliseconds or microseconds, as InfluxDB shows it. */
    private static long rounded(Duration duration) {
        long ns = duration.toNanos();
        long unit = ns >= 1_000_000_000 ? 1_000_000_000 : ns >= 1_000_000 ? 1_000_000 : 1_000;
        return ns < 1_000 ? ns : ns - ns % unit;
    }

    /**
     * @throws QueryException if no node runs it
     */
    void kill(ServerStatement.KillQuery statement) {
        for (DataNodeInfo node : cluster.image().dataNodes()) {
            boolean meant =
                    statement.host() == null
                            ? QueryRegistry.isOf(node.id(), statement.id())
                            : isAt(node, statement.host());
            if (meant && kill(node.id(), statement.id())) {
                return;
            }
        }
        throw new QueryException("no such query id: " + statement.id());
    }

    private static boolean isAt(DataNodeInfo node, String host) {
        return node.name().equals(host)
                || node.rpcAddress().equals(host)
                || node.httpAddress().equals(host);
    }

    private boolean kill(NodeId node, long id) {
        if (node.equals(self)) {
            return own.kill(id);
        }
        try {
            return peers.peer(node).killQuery(id);
        } catch (PeerException e) {
            throw QueryException.passing(e.getMessage(), e);
        }
    }
}
