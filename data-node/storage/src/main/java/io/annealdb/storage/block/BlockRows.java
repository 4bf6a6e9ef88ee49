package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.util.List;
import java.util.function.Consumer;

/** Decodes single blocks with all their fields and stamps. For one thread. */
final class BlockRows {
    private final MergedRows rows = new MergedRows();
    private final SeriesMerge merge = new SeriesMerge(rows);
    private Shape shape; // of the last block
    private Shape.Column[] lanes;

    /** Gives the rows of a block in one or more pieces. */
    void read(BlockReader reader, int block, Consumer<MergedRows> pieces) {
        if (shape != reader.index().shape(block)) {
            shape = reader.index().shape(block);
            lanes = shape.columns().toArray(Shape.Column[]::new);
        }
        reader.arrays().takeBack();
        List<Run> runs = List.of(reader.run(block, Feed.ofAll(lanes.length)));
        merge.start(lanes, runs, List.of(), true, true, Long.MIN_VALUE, Long.MAX_VALUE);
        while (merge.next()) {
            pieces.accept(rows);
        }
    }
}
