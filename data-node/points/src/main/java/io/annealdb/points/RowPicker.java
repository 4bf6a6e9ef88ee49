package io.annealdb.points;

import java.util.Optional;
import java.util.function.Predicate;

/** Picks the rows of a scan that meet a statement's condition. Any thread may use it. */
public interface RowPicker {
    /**
     * The rows of a run that are needed, with the same columns; perhaps none.
     *
     * @param run with the fields of the scan that this picker was made for
     */
    SeriesColumns pick(SeriesColumns run);

    /** False if it picks the same rows whatever values they have in a field. */
    default boolean tests(String field) {
        return true;
    }

    /**
     * Matches blocks of which it picks no row, by their statistics; empty if these are not worth
     * reading.
     */
    default Optional<Predicate<SeriesSummary>> unneededBlocks() {
        return Optional.empty();
    }

    /** How many of the rows that were picked count to the limit of their series. */
    default int countToLimit(SeriesColumns picked) {
        return picked.size();
    }

    /** As it is sent to another node. */
    byte[] encode();
}
