package io.annealdb.repair.hop;

import io.annealdb.points.digest.SeriesCount;
import java.io.IOException;

/** Where a comparison puts what it finds: on the wire, or, in a dry run, into a count. */
interface Findings {
    Findings IGNORED = (leaf, decision) -> {};

    /** Values of one leaf that the successor lacks or loses on; never none. */
    void found(Leaf leaf, LeafDecision decision) throws IOException;

    /** Whether what the successor is missing as a whole need not be read. */
    default boolean takesCounts() {
        return false;
    }

    /** In place of {@link #found}, if it {@link #takesCounts}. */
    default void missing(SeriesCount count) {
        throw new UnsupportedOperationException("values are needed");
    }

    /** Points of this leaf are hidden by deletes that the successor alone knows. */
    default void hidden(Leaf leaf) throws IOException {}
}
