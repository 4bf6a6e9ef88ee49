package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import java.util.Iterator;
import java.util.List;

/** mode(), by the counts of the distinct values. */
final class ModePartial extends DistinctValuesPartial {
    ModePartial(FieldType type, boolean ascending) {
        super(type, ascending, true, type == FieldType.STRING);
    }

    @Override
    public List<Result> results(int slot) {
        return result(slot).map(mode -> Result.of(mode.value(type))).orElse(List.of());
    }

    @Override
    DistinctValue resultOf(DistinctValues all, int slot) {
        return type == FieldType.BOOLEAN ? commonTruth(all, slot) : mode(all, slot);
    }

    /** True where both are equally frequent. */
    private static DistinctValue commonTruth(DistinctValues values, int slot) {
        DistinctValue best = null;
        for (Iterator<DistinctValue> all = values.byValue(slot); all.hasNext(); ) {
            DistinctValue next = all.next(); // false comes first
            best = best == null || next.count() >= best.count() ? next : best;
        }
        return best;
    }

    /**
     * Of equally frequent values, InfluxDB takes the greatest whose first row is not after the last
     * row of the one below it; if none repeats, the least.
     */
    private static DistinctValue mode(DistinctValues values, int slot) {
        DistinctValue best = null;
        for (Iterator<DistinctValue> all = values.modeCandidates(slot); all.hasNext(); ) {
            DistinctValue next = all.next();
            boolean sooner =
                    best != null
                            && next.count() > 1
                            && next.count() == best.count()
                            && next.first() <= best.last();
            if (best == null || next.count() > best.count() || sooner) {
                best = next;
            }
        }
        return best;
    }
}
