package io.annealdb.cli.simulator;

import java.util.List;

/** An operator repairs all shards by one job: their rings go in step, and their hops overlap. */
final class DatabaseRepaired implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        if (storm.postponesForJob(this, node)) {
            return;
        }
        SimulatedCluster cluster = storm.cluster;
        List<RingWatch> watches =
                cluster.shards().stream().map(place -> new RingWatch(cluster, place)).toList();
        cluster.repair
                .start(SimulatedCluster.DATABASE, storm.batches.generator().nextLong())
                .ifPresent(job -> {
                    storm.world.struck(Fault.DATABASE_REPAIRED, "r-" + job);
                    storm.runJob(job);
                    cluster.image()
                            .repair(job)
                            .ifPresent(after -> watches.forEach(watch -> watch.judge(after)));
                });
    }
}
