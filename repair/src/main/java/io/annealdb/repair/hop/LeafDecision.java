package io.annealdb.repair.hop;

import io.annealdb.points.Stamp;
import io.annealdb.repair.job.HopFound;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/** What of a leaf goes to the successor, by ordinals of the source's values. */
final class LeafDecision {
    private final BitSet missing = new BitSet();
    private final BitSet stale = new BitSet();
    private Stamp[] theirs = new Stamp[0]; // of stale values, by ordinal

    static LeafDecision none() {
        return new LeafDecision();
    }

    static LeafDecision all(Leaf leaf) {
        LeafDecision decision = new LeafDecision();
        if (leaf.hiddenTimes().length == 0) {
            decision.missing.set(0, leaf.valueCount());
            return decision;
        }
        for (int point = 0; point < leaf.size(); point++) {
            for (int field = 0; field < leaf.fieldCount(point); field++) {
                decision.missing.set(leaf.ordinal(point, field));
            }
        }
        return decision;
    }

    /** Values that the successor lacks. */
    BitSet missing() {
        return missing;
    }

    /** Values that it holds under a lower stamp, or under the same with other content. */
    BitSet stale() {
        return stale;
    }

    /** The successor holds it under a lower stamp, which it has not told. */
    void becomesStale(int ordinal) {
        stale.set(ordinal);
        missing.clear(ordinal);
    }

    /** The successor holds it under that stamp, and loses. */
    void becomesStale(int ordinal, Stamp under) {
        if (ordinal >= theirs.length) {
            theirs = Arrays.copyOf(theirs, Math.max(ordinal + 1, theirs.length * 2));
        }
        theirs[ordinal] = under;
        becomesStale(ordinal);
    }

    /** The stamp of the successor's value; empty if it lacks it, or has not told. */
    Optional<Stamp> theirs(int ordinal) {
        return ordinal < theirs.length ? Optional.ofNullable(theirs[ordinal]) : Optional.empty();
    }

    /** The same in numbers; a point counts as missing if any of its values does. */
    HopFound counted(Leaf leaf) {
        long missingPoints = points(leaf, missing);
        long stalePoints = stale.isEmpty() ? 0 : points(leaf, sent()) - missingPoints;
        return new HopFound(missingPoints, missing.cardinality(), stalePoints, 0);
    }

    private static long points(Leaf leaf, BitSet values) {
        long points = 0;
        for (int at = values.nextSetBit(0); at >= 0; at = values.nextSetBit(leaf.endOfPoint(at))) {
            points++;
        }
        return points;
    }

    /** Missing and stale values; not to be changed. */
    BitSet sent() {
        if (stale.isEmpty()) {
            return missing;
        }
        BitSet both = (BitSet) missing.clone();
        both.or(stale);
        return both;
    }

    boolean sends(int ordinal) {
        return missing.get(ordinal) || stale.get(ordinal);
    }

    boolean isEmpty() {
        return missing.isEmpty() && stale.isEmpty();
    }
}
