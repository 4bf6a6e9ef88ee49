package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import java.io.IOException;
import java.util.List;

/** The folders of one shard, or one of the two, are removed while its node is down. */
final class LostFolder implements Strike {
    private static final List<List<String>> KINDS =
            List.of(List.of("data", "wal"), List.of("data"), List.of("wal"));

    @Override
    public void hit(SimulatedNode node, Storm storm) {
        List<ShardPlace> candidates = storm.losableShards(node);
        if (candidates.isEmpty()) {
            return;
        }
        ShardPlace place = storm.chance.of(candidates);
        ShardId shard = place.shard().id();
        List<String> kinds = storm.chance.of(KINDS);
        storm.world.struck(Fault.SHARD_LOST, node + " shard " + shard + " " + kinds);
        try {
            for (String kind : kinds) {
                node.diskWhileDown().remove(Storm.folder(kind, place));
            }
        } catch (IOException e) {
            throw storm.world.bug("the disk is on", e);
        }
        storm.shardLost(node, shard);
    }
}
