package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.proto.DropShard;
import io.annealdb.proto.MetaCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The owners of a shard refuse it; the client wants a complete answer. */
class ExpiringShardsTest {
    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster();
        cluster.run("CREATE DATABASE db WITH DURATION 1d");
        cluster.group("db", TimeUnit.SECONDS.toNanos(TestCluster.NOW.getEpochSecond()));
        cluster.copies.values().forEach(copy -> copy.ownsNothing = true);
    }

    private void drop() throws Exception {
        long shard = cluster.onlyShard().value();
        cluster.change(
                MetaCommand.newBuilder().setDropShard(DropShard.newBuilder().setShardId(shard)));
    }

    private List<String> select() {
        return cluster.run("SELECT v FROM m", new QueryRequest("db", "", ReadMode.CLUSTER, true));
    }

    @Test
    void oneThatHasExpiredIsEmpty() throws Exception {
        cluster.now = cluster.now.plus(Duration.ofDays(2));
        drop();

        assertThat(select()).isEmpty();
    }

    @Test
    void oneThatIsDroppedBeforeItsTimeIsMissing() throws Exception {
        drop();

        assertThatThrownBy(this::select).hasMessageContaining("complete answer required");
    }

    @Test
    void aClockThatIsAheadHidesNoMissingShard() {
        cluster.now = cluster.now.plus(Duration.ofDays(2));

        assertThatThrownBy(this::select).hasMessageContaining("complete answer required");
    }
}
