package io.annealdb.data.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.FixedClusterView;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.points.NodeId;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImageSpreadTest {
    private final List<CompletableFuture<Boolean>> calls = new ArrayList<>();
    private final PeerHealth health = new PeerHealth(new MetricRegistry());
    private ImageSpread spread;

    @BeforeEach
    void twoNodes() throws Exception {
        InMemoryMeta meta = new InMemoryMeta();
        InitCluster.Builder init = InitCluster.newBuilder().setClusterId("c");
        meta.execute(
                MetaCommand.newBuilder().setInitCluster(init.setDefaultReplication(1)).build());
        for (String name : List.of("a", "b")) {
            RegisterDataNode.Builder node =
                    RegisterDataNode.newBuilder().setName(name).setFolderId(name);
            meta.execute(MetaCommand.newBuilder().setRegisterDataNode(node).build());
        }
        spread =
                new ImageSpread(
                        new NodeId(1), new FixedClusterView(meta.image(true)), this::peer, health);
    }

    private Peer peer(NodeId node) {
        return (Peer)
                Proxy.newProxyInstance(
                        Peer.class.getClassLoader(),
                        new Class<?>[] {Peer.class},
                        (proxy, method, arguments) -> {
                            calls.add(new CompletableFuture<>());
                            return calls.get(calls.size() - 1);
                        });
    }

    @Test
    void aLatePeerDelaysOneChangeUntilItIsInTimeAgain() {
        CompletableFuture<Void> first = spread.await(1);
        assertThat(first).isNotDone();
        calls.get(0).complete(false);
        assertThat(first).isCompleted();

        assertThat(spread.await(2)).isCompleted();
        assertThat(spread.await(3)).isCompleted();
        assertThat(calls).hasSize(2);
        calls.get(1).complete(true);
        assertThat(spread.await(4)).isNotDone();
    }

    @Test
    void aLatePeerThatWasAwayAndIsBackIsWaitedFor() {
        spread.await(1);
        calls.get(0).complete(false);
        health.failed(new PeerException(new NodeId(2), PeerException.Kind.TIMED_OUT, "is frozen"));
        health.answered(new NodeId(2));
        assertThat(spread.await(2)).isNotDone();
    }

    @Test
    void aPeerThatIsAwayIsNotAsked() {
        health.failed(new PeerException(new NodeId(2), PeerException.Kind.UNREACHABLE, "is down"));
        assertThat(spread.await(1)).isCompleted();
        assertThat(calls).isEmpty();
    }
}
