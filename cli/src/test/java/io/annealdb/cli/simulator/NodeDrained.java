package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.proto.DrainNode;
import java.time.Duration;
import java.util.List;

/**
 * An operator moves all shards of the node to others by one job (rules.md O1), and lets the node
 * stay after all: while the job runs, or after its end.
 */
final class NodeDrained implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        if (storm.postponesForJob(this, node)) {
            return;
        }
        SimulatedCluster cluster = storm.cluster;
        List<ShardPlace> owned = cluster.image().shardsOf(node.id());
        DrainNode.Builder drain =
                DrainNode.newBuilder()
                        .setNodeId(node.id().value())
                        .setSeed(storm.batches.generator().nextLong());
        cluster.up().forEach(living -> drain.addLiving(living.id().value()));
        long stopMillis = storm.batches.between(10, storm.batches.in(0.4) ? 1_000 : 20_000);
        storm.world.events.after(Duration.ofMillis(stopMillis), () -> stop(node, storm));
        cluster.repair
                .drain(drain)
                .filter(job -> job != 0)
                .ifPresent(job -> {
                    storm.world.struck(Fault.NODE_DRAINED, node + ", " + owned.size() + " shards");
                    owned.forEach(
                            place -> cluster.ledger.forgot(place.shard().id())); // S3 counts owners
                    storm.runJob(job);
                });
    }

    private static void stop(SimulatedNode node, Storm storm) {
        DrainNode.Builder stop = DrainNode.newBuilder().setNodeId(node.id().value()).setStop(true);
        if (storm.cluster.repair.drain(stop).isEmpty()) {
            storm.later(2, () -> stop(node, storm));
        }
    }
}
