package io.annealdb.cli.simulator;

import io.annealdb.storage.disk.SimulatedDirectory;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A bit flips in the hints whose turn it is; the node runs, and may have read them before. */
final class DamagedHints implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        List<String> segments = node.up() ? oldestSegments(node.disk()) : List.of();
        if (segments.isEmpty()) {
            storm.strikeLater(this, storm.damage); // until hints wait
            return;
        }
        String segment = storm.damage.of(segments);
        int bits = Math.toIntExact(Byte.SIZE * node.disk().sizeOf(segment));
        storm.world.struck(Fault.HINT_DAMAGED, node + " " + segment);
        node.disk().flipBit(segment, storm.damage.between(0, bits - 1));
        storm.cluster.ledger.returned(node.id(), 0); // what it alone had may be gone
    }

    /** Of the queues that have several: damage at the end of the newest looks like a torn tail. */
    private static List<String> oldestSegments(SimulatedDirectory disk) {
        return disk.files().stream()
                .filter(file -> file.matches("hh/[0-9]+/[0-9a-f]+[.]hints"))
                .collect(
                        Collectors.groupingBy(
                                file -> file.split("/")[1], TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(queue -> queue.size() > 1)
                .map(queue -> queue.get(0))
                .toList();
    }
}
