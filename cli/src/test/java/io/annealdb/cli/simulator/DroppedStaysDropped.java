package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.points.FieldValue;
import io.annealdb.points.FieldValue.IntegerValue;
import java.util.Optional;

/**
 * Of a database that was dropped no file is left on any disk, and no point of it is in the one that
 * was made under its name (rules.md D4).
 */
final class DroppedStaysDropped implements Invariant {
    @Override
    public Optional<String> broken(SimulatedCluster cluster) {
        for (SimulatedNode node : cluster.nodes.values()) {
            if (cluster.unlisted.contains(node.id())) {
                continue;
            }
            for (ShardPlace place : cluster.dropped) {
                for (String kind : new String[] {"data", "wal"}) {
                    String folder = Storm.folder(kind, place) + "/";
                    if (node.disk().files().stream().anyMatch(f -> f.startsWith(folder))) {
                        return Optional.of(
                                node + " still has shard " + place.shard().id() + ", dropped");
                    }
                }
            }
        }
        for (ShardPlace place : cluster.shards()) {
            if (place.database().name().equals(DatabaseDropped.DATABASE)) {
                Optional<String> back = pointsBack(cluster, place);
                if (back.isPresent()) {
                    return back;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> pointsBack(SimulatedCluster cluster, ShardPlace place) {
        return cluster.world.faults.contains(Fault.DATABASE_DROPPED)
                ? cluster.owners(place).stream()
                        .flatMap(owner ->
                                Contents.of(owner, place.shard().id()).values().stream()
                                        .filter(DroppedStaysDropped::isOld)
                                        .map(value -> owner + " shows " + value))
                        .findFirst()
                        .map(what -> what + " in shard " + place.shard().id() + ", made later")
                : Optional.empty();
    }

    private static boolean isOld(FieldValue value) {
        return value instanceof IntegerValue some && some.value() < 0;
    }
}
