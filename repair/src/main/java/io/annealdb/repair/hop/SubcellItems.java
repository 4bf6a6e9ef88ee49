package io.annealdb.repair.hop;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import java.util.Arrays;
import java.util.Set;

/** The subcells of some cells that hold anything, as a sketch names them. */
final class SubcellItems {
    private final int bits;
    private final CellSet cells;
    private int size;
    private int[] windows = new int[1024];
    private int[] prefixes = new int[1024];
    private long[] hashes = new long[1024];

    private SubcellItems(int bits, CellSet cells) {
        this.bits = bits;
        this.cells = cells;
    }

    /**
     * @param bits how finely cells are to be cut, unless the sums are less fine
     */
    static SubcellItems of(SubcellSums sums, int bits, CellSet cells, int salt) {
        SubcellSums cut = bits < sums.bits() ? sums.folded(bits) : sums;
        SubcellItems items = new SubcellItems(cut.bits(), cells);
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                if (cells.contains(window, bucket) && !cut.isEmpty(window)) {
                    items.add(cut, window, bucket, salt);
                }
            }
        }
        return items;
    }

    private void add(SubcellSums sums, int window, int bucket, int salt) {
        int end = SubcellSums.first(bucket + 1, bits);
        for (int prefix = SubcellSums.first(bucket, bits); prefix < end; prefix++) {
            long sum = sums.sum(window, prefix);
            if (sum != 0) {
                if (size == hashes.length) {
                    windows = Arrays.copyOf(windows, 2 * size);
                    prefixes = Arrays.copyOf(prefixes, 2 * size);
                    hashes = Arrays.copyOf(hashes, 2 * size);
                }
                windows[size] = window;
                prefixes[size] = prefix;
                long number = (long) window << Integer.SIZE | prefix;
                hashes[size++] = Salted.item(sum ^ ItemHash.mix(~number), salt);
            }
        }
    }

    int bits() {
        return bits;
    }

    CellSet cells() {
        return cells;
    }

    int size() {
        return size;
    }

    /** One a subcell. */
    long[] hashes() {
        return Arrays.copyOf(hashes, size);
    }

    /** Those of the subcells that are among some hashes. */
    SubcellSet among(Set<Long> some) {
        SubcellSet.Builder found = new SubcellSet.Builder(bits, cells);
        for (int i = 0; i < size; i++) {
            if (some.contains(hashes[i])) {
                found.add(windows[i], prefixes[i]);
            }
        }
        return found.build();
    }
}
