package io.annealdb.storage.block;

import java.util.Arrays;
import java.util.BitSet;
import org.roaringbitmap.RoaringBitmap;

/**
 * Which series of a file have a block of each shape. Where each metric is a field of one
 * measurement, few of its series have a given field. Immutable.
 */
final class SeriesByShape {
    /** To collect so many numbers takes as long as a scan takes to pass over one series. */
    private static final int COLLECTED_RATIO = 16;

    private interface Visitor {
        void accept(int shape, int id);
    }

    /** By shape, where its series begin; and the end of the last. */
    private final int[] starts;

    /** Those of a shape ascend. */
    private final int[] ids;

    /** Reads the file's index twice. */
    SeriesByShape(BlockFile file, int shapes) {
        starts = new int[shapes + 1];
        forEach(file, shapes, (shape, id) -> starts[shape + 1]++);
        for (int shape = 0; shape < shapes; shape++) {
            starts[shape + 1] += starts[shape];
        }
        ids = new int[starts[shapes]];
        int[] next = starts.clone();
        forEach(file, shapes, (shape, id) -> ids[next[shape]++] = id);
        for (int shape = 0; shape < shapes; shape++) {
            Arrays.sort(ids, starts[shape], starts[shape + 1]);
        }
    }

    /** Gives each series once with each of its shapes. */
    private static void forEach(BlockFile file, int shapes, Visitor visitor) {
        int[] lastPlace = new int[shapes];
        Arrays.fill(lastPlace, -1);
        SeriesTable.Places places = file.seriesByPlace();
        BlockCursor blocks = new BlockCursor(file);
        int count = file.seriesCount();
        for (int place = 0, block = 0; place < count; place++) {
            int id = places.idAt(place);
            for (int end = places.firstBlockAt(place + 1); block < end; block++) {
                int shape = blocks.shapeNumber(block);
                if (lastPlace[shape] != place) {
                    lastPlace[shape] = place;
                    visitor.accept(shape, id);
                }
            }
        }
    }

    /** Removes series that have none of some shapes, unless far more series have one. */
    void keepOf(RoaringBitmap series, BitSet shapes) {
        long count = shapes.stream().mapToLong(shape -> starts[shape + 1] - starts[shape]).sum();
        if (count <= COLLECTED_RATIO * series.getLongCardinality()) {
            RoaringBitmap found = new RoaringBitmap();
            shapes.stream()
                    .forEach(shape ->
                            found.addN(ids, starts[shape], starts[shape + 1] - starts[shape]));
            series.and(found);
        }
    }

    long heapBytes() {
        return (long) Integer.BYTES * (starts.length + ids.length);
    }
}
