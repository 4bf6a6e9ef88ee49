package io.annealdb.cli.simulator;

import java.util.List;

/** An operator repairs all shards by one job: their rings go in step, and their hops overlap. */
final class DatabaseRepaired implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        SimulatedCluster cluster = storm.cluster;
        if (cluster.repair.busy()) {
            storm.later(4, () -> hit(node, storm));
            return;
        }
        List<RingWatch> watches =
                cluster.shards().stream().map(place -> new RingWatch(cluster, place)).toList();
        cluster.repair
                .start(SimulatedCluster.DATABASE, storm.batches.generator().nextLong())
                .ifPresent(
                        job -> {
                            storm.world.struck(Fault.DATABASE_REPAIRED, "r-" + job);
                            cluster.repair.run(job);
                            cluster.image()
                                    .repair(job)
                                    .ifPresent(
                                            after -> watches.forEach(watch -> watch.judge(after)));
                            storm.later(10, () -> OwnersChange.carryOn(job, storm));
                        });
    }
}
