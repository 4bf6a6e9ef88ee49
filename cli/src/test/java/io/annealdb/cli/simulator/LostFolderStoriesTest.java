package io.annealdb.cli.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.Consistency;
import io.annealdb.image.ShardPlace;
import io.annealdb.repair.job.ShardRepair;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard's data and its log may lie on two disks, of which one is lost. */
class LostFolderStoriesTest {
    private final World world = new World(1);

    @ParameterizedTest
    @ValueSource(strings = {"data", "wal"})
    void aShardThatWasCopiedWholeIsWholeAfterTheNextStart(String lost) throws IOException {
        SimulatedCluster cluster = new SimulatedCluster(world, Shape.allOwnersWithoutHints(2));
        cluster.begin();
        SimulatedNode loser = cluster.up().get(0);
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        for (int write = 0; write < 400; write++) {
            client.write(loser, Consistency.ALL);
            world.events.pass(Duration.ofMillis(20));
        }
        world.events.pass(Duration.ofMinutes(2));
        ShardPlace place = cluster.shards().iterator().next();
        loser.stop();
        assertThat(loser.diskWhileDown().list(Storm.folder("wal", place)))
                .as("a log that has moved on")
                .isNotEmpty()
                .doesNotContain("000000000001.log");
        loser.diskWhileDown().remove(Storm.folder(lost, place));
        cluster.lostShards.add(place.shard().id());
        loser.start();
        world.events.pass(Duration.ofSeconds(3));

        long job = cluster.repair.start(place.shard().id(), 1).orElseThrow();
        cluster.repair.run(job);
        assertThat(cluster.repair.report(job).shards()).allMatch(ShardRepair::certified);
        loser.stop();
        loser.start();
        world.events.pass(Duration.ofSeconds(3));
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
    }
}
