package io.annealdb.repair.hop;

import io.annealdb.points.digest.CellDigest;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;

/** A cell that differs, with the sums of this node and of the successor. */
record DifferingCell(Cell cell, CellDigest own, Answer.Sum theirs) {
    /** How many more values the successor has; negative for fewer. */
    long moreThere() {
        return theirs.values() - own.values();
    }

    /** Whether the successor has no value in it. */
    boolean isMissing() {
        return theirs.values() == 0;
    }

    long valuesApart() {
        return Math.abs(moreThere());
    }

    /** Of the side that has more. */
    long valuesOfLarger() {
        return Math.max(own.values(), theirs.values());
    }
}
