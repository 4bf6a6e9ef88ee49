package io.annealdb.cli.simulator;

import java.util.List;

/** A bit flips in a series file while its node runs; if the node has such files. */
final class DamagedSeries implements Strike {
    @Override
    public void hit(SimulatedNode node, Storm storm) {
        if (!node.up()) {
            return;
        }
        List<String> files =
                node.disk().files().stream()
                        .filter(file -> file.endsWith(".series") && node.disk().sizeOf(file) > 0)
                        .toList();
        if (!files.isEmpty()) {
            String file = storm.series.of(files);
            storm.world.struck(Fault.FILE_DAMAGED, node + " " + file);
            node.disk()
                    .flipBit(
                            file,
                            storm.series.between(
                                    0, Byte.SIZE * (int) node.disk().sizeOf(file) - 1));
        }
    }
}
