package io.annealdb.repair.hop;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.StampSums;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The writes that only the source has, where both sides have equal values under each stamp that
 * they share.
 *
 * <p>In the place of a value of such a write the successor has none under a shared stamp: the
 * source would show that one too, and it shows one value a series, time and field. So the value is
 * missing there, unless a write that only the successor has reaches its time.
 */
final class MissingWrites {
    private final Set<Stamp> stamps;

    /** The times of the writes that only the successor has. */
    private final RangeSet<Long> contested;

    private MissingWrites(Set<Stamp> stamps, RangeSet<Long> contested) {
        this.stamps = stamps;
        this.contested = contested;
    }

    /** Empty if the two have different values under one stamp: a write is partly overwritten. */
    static Optional<MissingWrites> of(List<StampSums.Sum> own, Map<Stamp, StampSums.Sum> theirs) {
        Map<Stamp, StampSums.Sum> theirsOnly = new HashMap<>(theirs);
        Set<Stamp> ownOnly = new HashSet<>();
        for (StampSums.Sum sum : own) {
            StampSums.Sum other = theirsOnly.remove(sum.stamp());
            if (other == null) {
                ownOnly.add(sum.stamp());
            } else if (!other.equals(sum)) {
                return Optional.empty();
            }
        }
        RangeSet<Long> contested = TreeRangeSet.create();
        theirsOnly.values().forEach(sum -> contested.add(Range.closed(sum.first(), sum.last())));
        return Optional.of(new MissingWrites(ownOnly, contested));
    }

    /** What the successor is missing of a leaf; empty if it has to be asked. */
    Optional<LeafDecision> decide(Leaf leaf) {
        LeafDecision decision = LeafDecision.none();
        Rows rows = leaf.rows();
        for (int row = 0; row < rows.size(); row++) {
            if (stamps.contains(rows.stamp(row))) {
                if (contested.contains(rows.time(row))) {
                    return Optional.empty();
                }
                int first = leaf.firstOrdinal(row);
                decision.missing().set(first, first + rows.shape(row).size());
            }
        }
        return Optional.of(decision);
    }
}
