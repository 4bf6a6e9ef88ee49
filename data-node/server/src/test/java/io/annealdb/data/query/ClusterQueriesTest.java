package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.points.NodeId;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ast.ServerStatement;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 asks; node 2 answers, node 3 is gone. */
class ClusterQueriesTest {
    private TestCluster cluster;
    private QueryRegistry own;
    private QueryRegistry second;
    private ClusterQueries queries;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster();
        own = registry(1);
        second = registry(2);
        queries =
                new ClusterQueries(
                        new NodeId(1), own, cluster, this::peer, cluster.health, work -> {});
    }

    private QueryRegistry registry(int node) {
        InstantSource clock = () -> cluster.now;
        return new QueryRegistry(
                new NodeId(node), QuerySettings.UNBOUNDED, clock, new MetricRegistry());
    }

    private Peer peer(NodeId node) {
        return (Peer)
                Proxy.newProxyInstance(
                        Peer.class.getClassLoader(),
                        new Class<?>[] {Peer.class},
                        (proxy, method, arguments) -> {
                            if (node.value() == 3) {
                                throw new PeerException(
                                        node, PeerException.Kind.UNREACHABLE, "gone");
                            }
                            return method.getName().equals("killQuery")
                                    ? second.kill((Long) arguments[0])
                                    : second.running();
                        });
    }

    private List<String> shown() {
        List<String> rows = new ArrayList<>();
        QueryResult answer = queries.show();
        answer.next().rows().forEachRemaining(row -> rows.add(Arrays.toString(row)));
        return rows;
    }

    @Test
    void theQueriesOfAllNodesAreShownAndKilledFromAny() {
        RunningQuery here = own.begin(() -> "SELECT 1", "db");
        cluster.now = cluster.now.plusMillis(1_234);
        RunningQuery there = second.begin(() -> "SELECT 2", "");
        assertThat(shown())
                .containsExactly(
                        "[1001, SELECT 1, db, 1s, running, data-1]",
                        "[1002, SELECT 2, , 0s, running, data-2]");
        queries.kill(new ServerStatement.KillQuery(1002, null));
        assertThat(there.cancelled().getAsBoolean()).isTrue();
        assertThat(shown().get(1)).contains("killed");
        assertThat(here.cancelled().getAsBoolean()).isFalse();
        queries.kill(new ServerStatement.KillQuery(1001, "data-1"));
        assertThat(here.cancelled().getAsBoolean()).isTrue();
        here.close();
        there.close();
        assertThat(shown()).isEmpty();
    }

    @Test
    void aQueryThatNoNodeRunsCannotBeKilled() {
        own.begin(() -> "SELECT 1", "db");
        for (ServerStatement.KillQuery kill :
                List.of(
                        new ServerStatement.KillQuery(2002, null),
                        new ServerStatement.KillQuery(1001, "data-2"),
                        new ServerStatement.KillQuery(1001, "nobody"))) {
            assertThatThrownBy(() -> queries.kill(kill))
                    .hasMessage("no such query id: " + kill.id());
        }
    }
}
