package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An operator copies a shard to the node or moves it there, or takes it from it (rules.md O1). The
 * job has until the end of the storm, and may have to be carried on.
 */
final class OwnersChange implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        List<ShardPlace> shards = List.copyOf(storm.cluster.shards());
        if (storm.cluster.repair.busy() || shards.isEmpty()) {
            storm.later(4, () -> hit(node, storm));
            return;
        }
        ShardPlace place = storm.chance.of(shards);
        List<NodeId> owners = place.shard().ownerNodes();
        boolean owns = owners.contains(node.id());
        List<NodeId> others =
                storm.cluster.nodes.keySet().stream().filter(id -> !owners.contains(id)).toList();
        Optional<NodeId> from =
                owns
                        ? Optional.of(node.id())
                        : Optional.of(storm.chance.of(owners)).filter(any -> storm.chance.in(0.6));
        Optional<NodeId> to =
                owns
                        ? others.stream().findFirst().filter(any -> storm.chance.in(0.6))
                        : Optional.of(node.id());
        storm.cluster
                .repair
                .move(place.shard().id(), from, to, storm.chance.generator().nextLong())
                .ifPresent(job -> {
                    String what = "shard " + place.shard().id() + " from " + from;
                    storm.world.struck(Fault.OWNERS_CHANGED, what + " to " + to);
                    storm.cluster.ledger.forgot(place.shard().id()); // S3 counts owners
                    storm.runJob(job);
                });
    }
}
