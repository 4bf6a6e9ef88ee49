package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.PeerWatch;
import io.annealdb.data.peer.Peers;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PeerWatchTest {
    private static Peer withoutHints(NodeId node) {
        return (Peer)
                Proxy.newProxyInstance(
                        PeerWatchTest.class.getClassLoader(),
                        new Class<?>[] {Peer.class},
                        (peer, method, arguments) ->
                                method.getName().equals("node") ? node : new HintsWaiting(0, 0));
    }

    /** Until then writes were acknowledged without it, and hints for it may have come since. */
    @Test
    void aCopyThatHasJustBeenFilledIsReadOnceAllPeersHaveSaidAgainThatNothingWaits()
            throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        ClusterImage image = cluster.node(1).images().image();
        PeerWatch watch =
                new PeerWatch(
                        new NodeId(1),
                        () -> image,
                        node -> Set.of(),
                        Set::of,
                        PeerWatchTest::withoutHints,
                        new PeerHealth(new MetricRegistry()),
                        cluster.time,
                        cluster.time::instant);
        watch.start();
        cluster.time.pass(Duration.ofSeconds(1));
        ShardId filled = new ShardId(7);
        assertThat(watch.behind(filled)).isEmpty();
        watch.filled(filled);
        assertThat(watch.behind(filled)).containsExactly(new NodeId(2), new NodeId(3));
        assertThat(watch.behind(new ShardId(8))).isEmpty();
        cluster.time.pass(Duration.ofMillis(10));
        assertThat(watch.behind(filled)).isEmpty();
        watch.close();
    }

    @Test
    void aNodeThatWasFrozenIsBehindUntilItHasAskedAgain() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        ClusterImage image = cluster.node(1).images().image();
        AtomicLong frozenSeconds = new AtomicLong();
        PeerWatch watch =
                new PeerWatch(
                        new NodeId(1),
                        () -> image,
                        node -> Set.of(),
                        Set::of,
                        PeerWatchTest::withoutHints,
                        new PeerHealth(new MetricRegistry()),
                        cluster.time,
                        () -> cluster.time.instant().plusSeconds(frozenSeconds.get()));
        watch.start();
        cluster.time.pass(Duration.ofSeconds(30));
        assertThat(watch.behind()).isEmpty();
        frozenSeconds.set(60);
        assertThat(watch.behind()).containsExactly(new NodeId(2), new NodeId(3));
        cluster.time.pass(Duration.ofSeconds(1));
        assertThat(watch.behind()).isEmpty();
        watch.close();
    }

    @Test
    void aNodeThatIsCutOffFromPeersWhichKeepHintsIsBehind() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        PeerWatch watch = cutOffFrom(cluster, Set.of(2, 3), List.of(1, 2, 3));
        cluster.time.pass(Duration.ofSeconds(10));
        assertThat(watch.behind()).as("meta takes seconds to see a node die").isEmpty();
        cluster.time.pass(Duration.ofSeconds(10));
        assertThat(watch.behind()).containsExactly(new NodeId(3));
        watch.close();
    }

    @Test
    void theHintsOfAnIsolatedNodeDoNotPutTheMajorityBehind() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        PeerWatch watch = cutOffFrom(cluster, Set.of(3), List.of(1, 2, 3));
        cluster.time.pass(Duration.ofSeconds(20));
        assertThat(watch.behind()).isEmpty();
        watch.close();
    }

    @Test
    void aNodeIsBehindAPeerThatReachesAllButIt() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        PeerWatch watch = cutOffFrom(cluster, Set.of(3), List.of(1, 2, 3), Set.of(new NodeId(1)));
        cluster.time.pass(Duration.ofSeconds(20));
        assertThat(watch.behind()).containsExactly(new NodeId(3));
        watch.close();
    }

    @Test
    void inAnEvenSplitANodeIsBehind() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        PeerWatch watch = cutOffFrom(cluster, Set.of(2, 3), List.of(1, 3));
        cluster.time.pass(Duration.ofSeconds(20));
        assertThat(watch.behind()).containsExactly(new NodeId(3));
        watch.close();
    }

    /** That of node 1, while meta sees some nodes alive, and hints for the others on node 3. */
    private static PeerWatch cutOffFrom(
            OneThreadCluster cluster, Set<Integer> unreachable, List<Integer> living) {
        return cutOffFrom(cluster, unreachable, living, Set.of(new NodeId(1), new NodeId(2)));
    }

    private static PeerWatch cutOffFrom(
            OneThreadCluster cluster,
            Set<Integer> unreachable,
            List<Integer> living,
            Set<NodeId> hintTargets) {
        ClusterImage image = cluster.node(1).images().image();
        Peers peers =
                node -> {
                    if (unreachable.contains(node.value())) {
                        throw new PeerException(node, PeerException.Kind.UNREACHABLE, "no route");
                    }
                    return withoutHints(node);
                };
        PeerWatch watch =
                new PeerWatch(
                        new NodeId(1),
                        () -> image,
                        node -> node.value() == 3 ? hintTargets : Set.of(),
                        () -> living.stream().map(NodeId::new).collect(Collectors.toSet()),
                        peers,
                        new PeerHealth(new MetricRegistry()),
                        cluster.time,
                        cluster.time::instant);
        watch.start();
        return watch;
    }

    @Test
    void thisNodeIsNotBehindAtTheMomentThatAPeerWithoutHintsIsBack() throws Exception {
        OneThreadCluster cluster = new OneThreadCluster().withThreeNodes();
        Set<NodeId> frozen = new HashSet<>(Set.of(new NodeId(2)));
        PeerHealth health = new PeerHealth(new MetricRegistry());
        PeerWatch watch =
                new PeerWatch(
                        new NodeId(1),
                        cluster.node(1).images()::image,
                        node -> Set.of(),
                        Set::of,
                        node -> {
                            if (frozen.contains(node)) {
                                throw new PeerException(node, PeerException.Kind.TIMED_OUT, "late");
                            }
                            return withoutHints(node);
                        },
                        health,
                        cluster.time,
                        cluster.time::instant);
        List<List<NodeId>> behindAtReturn = new ArrayList<>();
        health.onReturn(node -> behindAtReturn.add(watch.behind()));
        watch.start();
        cluster.time.pass(Duration.ofSeconds(3));

        frozen.clear();
        cluster.time.pass(Duration.ofSeconds(3));

        assertThat(behindAtReturn).containsExactly(List.of());
    }
}
