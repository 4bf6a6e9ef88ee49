package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnerChoiceTest {
    private static final GridGeometry GRID =
            new GridGeometry(new TimeRange(0, 64_000_000_000L), new HashKey(1, 2));

    private boolean ownDiskHangs;
    private boolean ownPending;
    private final Set<Integer> owed = new HashSet<>();
    private final PeerHealth health = new PeerHealth(new MetricRegistry());

    /** In what order node {@code self} tries the owners of a shard whose nodes are 1, 2, … */
    private List<Integer> order(int self, long shard, OwnerState... states) {
        List<Owner> owners =
                IntStream.range(0, states.length)
                        .mapToObj(i -> new Owner(new NodeId(i + 1), states[i]))
                        .toList();
        return new OwnerChoice(
                        new NodeId(self),
                        health,
                        null,
                        () -> ownDiskHangs,
                        id -> ownPending,
                        (id, owner) -> owed.contains(owner.value()))
                .order(new ShardInfo(new ShardId(shard), owners, GRID, 1)).stream()
                        .map(NodeId::value)
                        .toList();
    }

    private void silent(int node) {
        health.failed(new PeerException(new NodeId(node), PeerException.Kind.TIMED_OUT, "late"));
    }

    @Test
    void thisNodeComesFirstAndShardsDifferInWhoIsNext() {
        OwnerState serving = OwnerState.SERVING;
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(2, 1, 3);
        assertThat(order(2, 5, serving, serving, serving)).containsExactly(2, 3, 1);
    }

    @Test
    void nodesThatOwnNoCopyDoNotAllReadTheSameOwner() {
        OwnerState serving = OwnerState.SERVING;
        assertThat(order(3, 4, serving, serving)).containsExactly(2, 1);
        assertThat(order(4, 4, serving, serving)).containsExactly(1, 2);
    }

    @Test
    void anOwnerThatDoesNotAnswerIsTriedAfterAllOthersNotLeftOut() {
        OwnerState serving = OwnerState.SERVING;
        silent(1);
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(2, 3, 1);
        silent(3);
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(2, 1, 3);
        assertThat(order(4, 4, serving, serving, OwnerState.LEAVING)).containsExactly(2, 1, 3);
    }

    @Test
    void aCopyWithADebtIsTriedAfterThoseWithoutAndBeforeSilentOwners() {
        OwnerState serving = OwnerState.SERVING;
        owed.add(2);
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(1, 3, 2);
        silent(1);
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(3, 2, 1);
    }

    @Test
    void aNodeWhoseDiskHangsReadsItsPeers() {
        OwnerState serving = OwnerState.SERVING;
        ownDiskHangs = true;
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(1, 3, 2);
    }

    @Test
    void aNodeThatReplaysItsLogComesAfterThePeersThatAnswerInFull() {
        OwnerState serving = OwnerState.SERVING;
        ownPending = true;
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(1, 3, 2);
        owed.add(1);
        silent(3);
        assertThat(order(2, 4, serving, serving, serving)).containsExactly(2, 1, 3);
    }

    @Test
    void oneThatLeavesIsAskedLateAndOneThatIsBeingFilledNever() {
        assertThat(order(1, 4, OwnerState.LEAVING, OwnerState.SERVING, OwnerState.FILLING))
                .containsExactly(2, 1);
    }
}
