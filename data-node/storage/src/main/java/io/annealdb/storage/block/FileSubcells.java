package io.annealdb.storage.block;

import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SubcellSums;

/**
 * The own sums of a block file with very many series, by subcell, and which subcells each of its
 * series belongs to. Immutable once built.
 */
public final class FileSubcells {
    private final int prefixBits;
    private final PackedList prefixes;
    private final SubcellSums sums;

    /**
     * @param prefixes of the series in the order of their keys, the first bits of their hashes
     */
    FileSubcells(int prefixBits, PackedList prefixes, SubcellSums sums) {
        this.prefixBits = prefixBits;
        this.prefixes = prefixes;
        this.sums = sums;
    }

    /** Takes series in the order of their keys; for one thread. */
    public static final class Builder {
        private final SubcellSums sums;
        private final int prefixBits;
        private final PackedList prefixes;

        public Builder(int series) {
            this(series, SubcellSums.forSeries(series));
        }

        /**
         * @param sums to add to
         */
        public Builder(int series, SubcellSums sums) {
            this.sums = sums;
            prefixBits = sums.bits();
            prefixes = new PackedList(series);
        }

        /** What is summed of the series. */
        public SubcellSums sums() {
            return sums;
        }

        public void series(SeriesHash hash) {
            prefixes.add(hash.high() >>> Long.SIZE - prefixBits);
        }

        public FileSubcells build() {
            return new FileSubcells(prefixBits, prefixes.end(), sums);
        }
    }

    /** Sums that nobody may change. */
    public SubcellSums sums() {
        return sums;
    }

    /** The same with empty sums, for one who has added them to those of other files. */
    public FileSubcells withoutSums() {
        return new FileSubcells(prefixBits, prefixes, SubcellSums.ofBits(sums.bits()));
    }

    public int seriesCount() {
        return prefixes.size();
    }

    /**
     * With what the hash of a series begins.
     *
     * @param place of the series in the order of keys
     * @param bits at most those of {@link #sums}
     */
    public int prefix(int place, int bits) {
        return (int) (prefixes.get(place) >>> prefixBits - bits);
    }

    int prefixBits() {
        return prefixBits;
    }

    PackedList prefixes() {
        return prefixes;
    }
}
