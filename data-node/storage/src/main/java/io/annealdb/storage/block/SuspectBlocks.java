package io.annealdb.storage.block;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.storage.DamagedException;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Finds the blocks that may hold other values than were written although they pass their checksums,
 * as after a fault of memory: those that reach into a cell whose sum is not that of the footer.
 */
public final class SuspectBlocks {
    private SuspectBlocks() {}

    /**
     * @param hashed has the same values as the file, and sums that were computed from them
     * @return none if the file's own sums cannot be compared
     */
    public static BitSet of(BlockFile file, BlockFile hashed, GridGeometry geometry) {
        BitSet suspect = new BitSet();
        CellSet cells = differing(file, hashed);
        if (cells.isEmpty()) {
            return suspect;
        }
        BlockCursor index = new BlockCursor(file);
        ItemHash hash = new ItemHash(geometry.key());
        SeriesCursor series = file.read(Sections.SERIES, SeriesCursor::new);
        for (int block = 0; series.next(); ) {
            int bucket = GridGeometry.bucket(hash.series(series.key()));
            for (int end = block + series.blocks(); block < end; block++) {
                IntStream windows =
                        IntStream.rangeClosed(
                                geometry.window(index.minTime(block)),
                                geometry.window(index.maxTime(block)));
                suspect.set(block, windows.anyMatch(window -> cells.contains(window, bucket)));
            }
        }
        return suspect;
    }

    private static CellSet differing(BlockFile file, BlockFile hashed) {
        if (file.summary().geometry() != hashed.summary().geometry()) {
            return CellSet.NONE;
        }
        DigestGrid difference = hashed.digest();
        try {
            difference.subtract(file.digest());
        } catch (DamagedException sumsAreTheDamage) {
            return CellSet.NONE;
        }
        return difference.cells();
    }
}
