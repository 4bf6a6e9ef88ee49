package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import com.google.common.primitives.Longs;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.Question;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PrefetchedShardsTest {
    private static final ShardContent.Scan SCAN =
            new ShardContent.Scan(new SeriesPredicate.Every(), List.of("v"), 0, 9, true);
    private static final int ROWS = 10;

    private final Map<NodeId, FakeCopy> copies = new HashMap<>();
    private final ShardReadings readings =
            new ShardReadings(
                    new QueryRequest("db", "", ReadMode.CLUSTER, false),
                    new QueryRegistry(
                                    new NodeId(9),
                                    QuerySettings.UNBOUNDED,
                                    InstantSource.system(),
                                    new MetricRegistry())
                            .begin(() -> "", "db"),
                    text -> text);
    private final OwnerCalls ownerCalls =
            OwnerChoice.unwatched(new NodeId(9), new PeerHealth(new MetricRegistry()))
                    .callsOf(readings.query());
    private final List<FailoverShardSource> shards = new ArrayList<>();

    /** Each call for several shards as {@code node: shards}. */
    private final List<String> sent = new ArrayList<>();

    private final List<Call> calls = new ArrayList<>();
    private int readThroughCalls;

    private FakeCopy node(int id) {
        return copies.computeIfAbsent(
                new NodeId(id),
                node -> {
                    FakeCopy copy = new FakeCopy(id);
                    LongStream.range(0, ROWS).forEach(time -> copy.point("m", time, time));
                    return copy;
                });
    }

    private void shard(int... owners) {
        shards.add(
                new FailoverShardSource(
                        new ShardId(shards.size() + 1),
                        TimeRange.ALL,
                        Arrays.stream(owners).mapToObj(owner -> node(owner).node).toList(),
                        Optional::empty,
                        copies::get,
                        readings,
                        ownerCalls,
                        Runnable::run));
    }

    private Prefetch prefetch() {
        return PrefetchedShards.start(
                shards,
                shard -> true,
                (owner, ids) -> {
                    sent.add(owner + ": " + ids);
                    calls.add(new Call(copies.get(owner)));
                    return Optional.of(calls.get(calls.size() - 1));
                });
    }

    private final class Call implements Peer.Batch {
        private final FakeCopy copy;
        private PeerException broken;
        private boolean closed;
        private List<ShardId> answered = List.of();

        Call(FakeCopy copy) {
            this.copy = copy;
        }

        @Override
        public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
            if (broken != null) {
                throw broken;
            }
            readThroughCalls++;
            return copy.scan(shard, scan, asItIs);
        }

        @Override
        public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
            return copy.ask(shard, question, asItIs, holding);
        }

        @Override
        public boolean hasFailed() {
            return broken != null;
        }

        @Override
        public boolean hasAnswered(ShardId shard) {
            return answered.contains(shard);
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private void assertWhole(int from, int to) {
        for (FailoverShardSource shard : shards.subList(from, to)) {
            List<Long> times = new ArrayList<>();
            shard.scan(SCAN).forEachRemaining(run -> times.addAll(Longs.asList(run.times())));
            assertThat(times).isEqualTo(LongStream.range(0, ROWS).boxed().toList());
        }
    }

    private void sixShardsOnThreeNodes() {
        shard(1, 2);
        shard(1, 2);
        shard(2, 3);
        shard(1, 3);
        shard(1, 2);
        shard(1, 3);
    }

    @Test
    void unreadShardsOfAnOwnerThatDiesGoToEachNextOwnerInOneCall() {
        sixShardsOnThreeNodes();
        Prefetch prefetch = prefetch();
        assertWhole(0, 1);
        node(1).diesAfterRuns = 2;
        assertWhole(1, 6);
        prefetch.close();
        assertThat(sent).containsExactly("1: [1, 2, 4, 5, 6]", "2: [3]", "2: [2, 5]", "3: [4, 6]");
        assertThat(readThroughCalls).as("each shard, and the second twice").isEqualTo(7);
        assertThat(calls).allMatch(call -> call.closed);
        assertThat(readings.incomplete()).isEmpty();
    }

    @Test
    void aCallThatBreaksCountsAsItsOwnersFailure() {
        sixShardsOnThreeNodes();
        prefetch();
        calls.get(0).broken = new PeerException(new NodeId(1), PeerException.Kind.FAILED, "ends");
        assertWhole(0, 6);
        assertThat(sent).endsWith("2: [1, 2, 5]", "3: [4, 6]");
    }

    @Test
    void aShardThatHasComeWithAnotherIsAskedOfNoFurtherOwner() {
        sixShardsOnThreeNodes();
        prefetch();
        calls.get(0).answered = List.of(new ShardId(4));
        calls.get(0).broken = new PeerException(new NodeId(1), PeerException.Kind.FAILED, "ends");
        assertWhole(0, 1);
        assertThat(sent).endsWith("2: [1, 2, 5]", "3: [6]");
        assertThat(shards.get(3).owner()).isEqualTo(new NodeId(1));
    }

    @Test
    void theNextOwnerMayDieAsWell() {
        shard(1, 2, 3);
        shard(1, 2, 3);
        shard(1, 2, 3);
        prefetch();
        node(1).diesAfterRuns = 1;
        node(2).diesAfterRuns = 2;
        assertWhole(0, 3);
        assertThat(sent).containsExactly("1: [1, 2, 3]", "2: [1, 2, 3]", "3: [1, 2, 3]");
    }

    @Test
    void oneShardThatIsRefusedLeavesTheOthersWhereTheyAre() {
        sixShardsOnThreeNodes();
        prefetch();
        node(1).trouble = "shard 1 is missing";
        assertWhole(0, 1);
        node(1).trouble = null;
        assertWhole(1, 6);
        assertThat(sent).hasSize(2);
        assertThat(shards.get(5).owner()).isEqualTo(new NodeId(1));
    }

    @Test
    void aShardWithoutANextOwnerIsNotIncompleteUntilItIsRead() {
        shard(1, 2);
        shard(1);
        prefetch();
        node(1).unreachable = true;
        assertWhole(0, 1);
        assertThat(readings.incomplete()).isEmpty();
        assertThat(shards.get(1).scan(SCAN).hasNext()).isFalse();
        assertThat(readings.incomplete()).containsOnlyKeys(new ShardId(2));
    }

    @Test
    void nothingIsSentAfterTheEnd() {
        sixShardsOnThreeNodes();
        prefetch().close();
        node(1).unreachable = true;
        assertWhole(0, 6);
        assertThat(sent).hasSize(2);
    }
}
