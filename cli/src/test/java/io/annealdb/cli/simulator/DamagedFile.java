package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * While a node is down, a bit flips in a file that is no block file: one of a shard, one about all
 * its shards, or one that holds no data.
 */
final class DamagedFile implements Strike {
    private static final String RECORD_MARK = (char) 0xAB + "rec";

    @Override
    public void hit(SimulatedNode node, Storm storm) {
        List<ShardPlace> losable = storm.losableShards(node);
        int kind = storm.damage.between(0, 3);
        if (kind == 0) {
            flip(node, storm, "series/.*", "debts.log", "scrub.progress");
        } else if (kind == 1 && storm.mayLoseDisk(node)) {
            if (flip(node, storm, "shards.log", "node.id", "journal/.*")) {
                losable.forEach(place -> storm.shardLost(node, place.shard().id()));
            }
        } else if (!losable.isEmpty()) {
            ShardPlace place = storm.damage.of(losable);
            String data = Storm.folder("data", place) + "/(manifest|settled|deletes.*|.*subcells)";
            if (flip(node, storm, data, Storm.folder("wal", place) + "/[0-9]+.log")) {
                storm.shardLost(node, place.shard().id());
            }
        }
    }

    /** In one of the files whose paths match; false if there is none. */
    private static boolean flip(SimulatedNode node, Storm storm, String... patterns) {
        SimulatedDirectory disk = node.diskWhileDown();
        List<String> files =
                disk.files().stream()
                        .filter(file -> file.matches(String.join("|", patterns)))
                        .filter(file -> damageableBytes(disk, file) > 0)
                        .toList();
        if (files.isEmpty()) {
            return false;
        }
        String file = storm.damage.of(files);
        storm.world.struck(Fault.FILE_DAMAGED, node + " " + file);
        if (file.equals("shards.log") || file.equals("node.id")) {
            storm.cluster.emptied.add(node.id()); // to meta it is a new folder
        }
        if (file.equals("shards.log")) {
            storm.cluster.unlisted.add(node.id());
        }
        disk.flipBit(file, storm.damage.between(0, Byte.SIZE * damageableBytes(disk, file) - 1));
        return true;
    }

    /** Damage to the last record of a log looks like the torn tail that a crash leaves. */
    private static int damageableBytes(SimulatedDirectory disk, String file) {
        String content = new String(disk.contentOf(file), StandardCharsets.ISO_8859_1);
        int last = content.lastIndexOf(RECORD_MARK);
        return last < 0 ? content.length() : last;
    }
}
