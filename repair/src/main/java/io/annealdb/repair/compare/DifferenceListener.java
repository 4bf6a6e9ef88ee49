package io.annealdb.repair.compare;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Is told each value that a dry run finds the successor to lack or to lose on: exactly those that a
 * hop would send now. Leaf by leaf, and within a leaf in order of time, then field; on the hop's
 * own thread.
 */
@FunctionalInterface
public interface DifferenceListener {
    DifferenceListener NONE = value -> {};

    void differs(DifferingValue value) throws IOException;

    /** Once this is false, the other values are only counted. */
    default boolean wantsValues() {
        return this != NONE;
    }

    /**
     * A point that the source shows, and a delete hides that the successor knows and the source not
     * yet: no hop sends it.
     */
    default void isHidden(SeriesKey series, long time) throws IOException {}

    /**
     * The deletes that one of the two lacks; told once, if there are any.
     *
     * @param lacked by the successor
     * @param unknown to the source
     */
    default void deletesDiffer(List<Delete> lacked, List<Delete> unknown) throws IOException {}

    /**
     * A value that a hop would send.
     *
     * @param time ns
     * @param value what the source holds
     * @param stamp under which it holds it
     * @param theirs the stamp of the successor's value of that field and type; empty if it lacks
     *     one. At most {@code stamp}: if they are equal, the contents differ
     */
    record DifferingValue(
            SeriesKey series,
            long time,
            Shape.Column field,
            FieldValue value,
            Stamp stamp,
            Optional<Stamp> theirs) {
        public DifferingValue {
            if (theirs.isPresent() && theirs.get().compareTo(stamp) > 0) {
                throw new IllegalArgumentException(
                        "the successor wins: stamp=" + stamp + ", theirs=" + theirs.get());
            }
        }
    }
}
