package io.annealdb.points.digest;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.BitSet;

/**
 * Some subcells of some cells, as {@link SubcellSums} cut them; cells of which it does not speak
 * belong to it as a whole. Immutable.
 */
public final class SubcellSet {
    /** All cells, whole. */
    public static final SubcellSet ALL =
            new Builder(GridGeometry.BUCKET_BITS, CellSet.NONE).build();

    private final int bits;
    private final CellSet cells;
    private final BitSet numbers;

    private SubcellSet(int bits, CellSet cells, BitSet numbers) {
        this.bits = bits;
        this.cells = cells;
        this.numbers = numbers;
    }

    /** Collects subcells; for one thread. */
    public static final class Builder {
        private final int bits;
        private final BitSet numbers = new BitSet();
        private CellSet cells;

        /**
         * @param cells of these it has only the subcells that are added
         */
        public Builder(int bits, CellSet cells) {
            this.bits = bits;
            this.cells = cells;
        }

        public void add(int window, int prefix) {
            numbers.set(window << bits | prefix);
        }

        /** Takes in the cells of which another set with as many bits speaks. */
        public void addAll(SubcellSet other) {
            cells = cells.plus(other.cells);
            numbers.or(other.numbers);
        }

        public SubcellSet build() {
            return new SubcellSet(bits, cells, (BitSet) numbers.clone());
        }
    }

    public int bits() {
        return bits;
    }

    /** How many subcells it has of cells that are not whole. */
    public int size() {
        return numbers.cardinality();
    }

    /** Whether the set has all subcells of a cell. */
    public boolean isWhole(int window, int bucket) {
        return !cells.contains(window, bucket);
    }

    /** Whether it has that subcell, of a cell that is not whole. */
    public boolean contains(int window, int prefix) {
        return numbers.get(window << bits | prefix);
    }

    /** The prefixes of which it {@link #contains} a subcell in any window. */
    public BitSet prefixes() {
        BitSet prefixes = new BitSet(1 << bits);
        numbers.stream().forEach(number -> prefixes.set(number & (1 << bits) - 1));
        return prefixes;
    }

    /** Whether it has any subcell of a cell. */
    public boolean reaches(int window, int bucket) {
        int first = window << bits | SubcellSums.first(bucket, bits);
        int next = numbers.nextSetBit(first);
        return isWhole(window, bucket) || next >= 0 && next < first + SubcellSums.first(1, bits);
    }

    /** {@code bits <1b> | cells | count <uvarint> | the gaps between the subcells <uvarint>}. */
    public void write(ByteWriter out) {
        out.writeByte(bits);
        cells.write(out);
        out.writeUnsigned(numbers.cardinality());
        int after = 0;
        for (int i = numbers.nextSetBit(0); i >= 0; i = numbers.nextSetBit(i + 1)) {
            out.writeUnsigned(i - after);
            after = i + 1;
        }
    }

    /**
     * @throws MalformedException if the bytes are no such set
     */
    public static SubcellSet read(ByteReader in) {
        int bits = in.readByte();
        if (bits < GridGeometry.BUCKET_BITS || bits > SubcellSums.BITS_MAX) {
            throw new MalformedException("subcells of " + bits + " bits");
        }
        CellSet cells = CellSet.read(in);
        BitSet numbers = new BitSet();
        int count = in.readCount(in.remaining(), "subcells");
        int end = GridGeometry.WINDOWS << bits;
        int after = 0;
        for (int i = 0; i < count; i++) {
            int number = after + in.readCount(end - 1L - after, "as a gap between subcells");
            numbers.set(number);
            after = number + 1;
        }
        return new SubcellSet(bits, cells, numbers);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SubcellSet set
                && set.bits == bits
                && set.cells.equals(cells)
                && set.numbers.equals(numbers);
    }

    @Override
    public int hashCode() {
        return numbers.hashCode();
    }

    @Override
    public String toString() {
        return numbers.cardinality() + " subcells of " + bits + " bits in " + cells;
    }
}
