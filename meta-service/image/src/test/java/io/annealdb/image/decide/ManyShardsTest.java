package io.annealdb.image.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.GroupChanges;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.proto.DropDatabase;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.MetaCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a change of the image weighs where there are very many shards. */
class ManyShardsTest {
    private static final int NODES = 100;
    private static final int WEEK_DAYS = 7;

    /** A hundred nodes, and groups of 33 shards, a week each. */
    private static Commands cluster(int groups) {
        Commands cluster = Commands.cluster(NODES);
        cluster.run(Commands.createDatabase("db"));
        cluster.run(Commands.ensureGroups("db", "", weeks(0, groups)));
        assertThat(cluster.image.shards()).hasSize(33 * groups);
        return cluster;
    }

    private static long[] weeks(int from, int to) {
        long[] times = new long[to - from];
        for (int i = 0; i < times.length; i++) {
            times[i] = (from + i) * WEEK_DAYS * Commands.DAY;
        }
        return times;
    }

    @Test
    void aNewGroupAndWhoHoldsItWeighLessThanAKilobyteForEachNode() {
        Commands cluster = cluster(300);
        ClusterImage before = cluster.image;
        cluster.run(Commands.ensureGroups("db", "", weeks(300, 301)));
        long next = cluster.image.next().shard();
        for (int node = 1; node <= NODES; node++) {
            cluster.run(Commands.shardsHeld(node, "folder-" + node, next));
        }
        ImageChangeProto change = cluster.image.changeSince(before);
        assertThat(before.changedBy(change)).isEqualTo(cluster.image);
        assertThat(change.getSerializedSize()).isLessThan(1_000);
    }

    @Test
    void aNewGroupSharesAllOthersWithTheImageBefore() {
        Commands cluster = cluster(300);
        ClusterImage before = cluster.image;
        cluster.run(Commands.ensureGroups("db", "", weeks(300, 301)));
        List<ShardGroupInfo> found = new ArrayList<>();
        GroupChanges.between(
                before,
                cluster.image,
                (database, policy, gone, come) -> found.add(come.orElseThrow()));
        assertThat(found).hasSize(1);
        assertThat(cluster.image.databases().get(0).policies().get(0).groups().get(7))
                .isSameAs(before.databases().get(0).policies().get(0).groups().get(7));
    }

    @Test
    void aChangeLeavesOtherDatabasesTheObjectsThatTheyWere() {
        Commands cluster = cluster(3);
        cluster.run(Commands.createDatabase("gone", Commands.policy("autogen")));
        cluster.run(Commands.createDatabase("other", Commands.policy("autogen")));
        ClusterImage before = cluster.image;
        cluster.run(Commands.ensureGroups("db", "", weeks(3, 4)));
        cluster.run(
                MetaCommand.newBuilder()
                        .setDropDatabase(DropDatabase.newBuilder().setName("gone")));

        ClusterImage after = before.changedBy(cluster.image.changeSince(before));

        assertThat(after).isEqualTo(cluster.image);
        assertThat(after.database("other")).containsSame(before.database("other").orElseThrow());
    }
}
