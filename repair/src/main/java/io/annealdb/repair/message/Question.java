package io.annealdb.repair.message;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import java.util.List;
import java.util.Set;

/**
 * What a source asks its successor, in this order; docs/repair.md tells the talk. The salt is mixed
 * into every short hash, so that two values that happen to agree do so for one exchange only.
 */
public sealed interface Question {
    /**
     * @param root with the deletes above the higher of both sides' settled values, as far as the
     *     source knows the successor's
     * @param contentOnly compare what is visible, whatever the deletes
     * @param settled how far the source has settled; {@link SettledCells#NONE}, too, if its hash
     *     alone is told
     * @param settledHash of what the source has settled, where that would take many bytes; else 0
     * @param capabilities of the source
     */
    record Compare(
            int salt,
            ShardRoot root,
            boolean contentOnly,
            SettledCells settled,
            long settledHash,
            Set<Capability> capabilities)
            implements Question {
        public Compare(int salt, ShardRoot root, boolean contentOnly, SettledCells settled) {
            this(salt, root, contentOnly, settled, 0);
        }

        public Compare(
                int salt,
                ShardRoot root,
                boolean contentOnly,
                SettledCells settled,
                long settledHash) {
            this(salt, root, contentOnly, settled, settledHash, Capability.ALL);
        }
    }

    /** Further ids of deletes, those above {@code after} in unsigned order. */
    record DeleteIds(long after) implements Question {}

    /** Bodies that the successor lacks, and ids of those that the source lacks. */
    record Deletes(List<Long> wanted, List<byte[]> bodies) implements Question {
        public Deletes {
            wanted = List.copyOf(wanted);
            bodies = List.copyOf(bodies);
        }
    }

    /** The cells in which these windows and buckets (bit sets) meet. */
    record Cells(int salt, long windows, long buckets) implements Question {}

    /** The series of these cells; the answer may stop after any but the first. */
    record Series(int salt, List<Cell> cells) implements Question {
        public Series {
            cells = List.copyOf(cells);
        }
    }

    /** Symbols {@code [from, from + count)} of a sketch of the series of all these cells. */
    record SeriesSymbols(int salt, int from, int count, List<Cell> cells) implements Question {
        /** Symbols of one answer. */
        public static final int COUNT_MAX = 1 << 17;

        public SeriesSymbols {
            cells = List.copyOf(cells);
        }
    }

    /**
     * Symbols {@code [from, from + count)} of a sketch of the subcells of these cells. Only for a
     * successor that has said it knows them.
     *
     * @param bits how finely they may be cut; the answer says how they are
     */
    record SubcellSymbols(int salt, int from, int count, int bits, CellSet cells)
            implements Question {}

    /** From here on cells are those subcells alone, until the next comparison of roots. */
    record Narrow(SubcellSet subcells) implements Question {}

    /**
     * The sum of each slice of a cell. This and the next two only for a successor that knows
     * slices.
     */
    record CellSlices(int salt, Cell cell) implements Question {}

    /** The sum of a cell without these slices. */
    record CellRest(int salt, Cell cell, SliceSet slices) implements Question {}

    /**
     * As if cells had no values outside these slices.
     *
     * @param question {@link Series}, {@link SeriesSymbols} or {@link Leaves}
     */
    record InSlices(SliceSet slices, Question question) implements Question {}

    /**
     * The sums by stamp in some slices of some cells. Needs {@link Capability#STAMPS}, and for
     * several windows {@link Capability#STAMPS_OF_WINDOWS}.
     */
    record Stamps(StampSums.Scope scope) implements Question {
        /** Of one answer; each takes about 200 bytes of heap on either side. */
        public static final int STAMPS_MAX = 100_000;
    }

    /** About leaves; the answer may stop after any but the first. */
    record Leaves(int salt, List<LeafQuestion> leaves) implements Question {
        public Leaves {
            leaves = List.copyOf(leaves);
        }
    }
}
