package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import java.util.Iterator;
import java.util.List;

/** mode(), by the counts of the different values. */
final class CommonestPartial extends MetPartial {
    CommonestPartial(FieldType type, boolean ascending) {
        super(type, ascending, true);
    }

    @Override
    public List<Result> results(int slot) {
        if (!values.any(slot)) {
            return List.of();
        }
        MetValue best = type == FieldType.BOOLEAN ? commonTruth(slot) : mode(slot);
        return Result.of(best.value(type));
    }

    /** Of both met equally often, true. */
    private MetValue commonTruth(int slot) {
        MetValue best = null;
        for (Iterator<MetValue> all = values.byValue(slot); all.hasNext(); ) {
            MetValue next = all.next(); // false comes first
            best = best == null || next.count() >= best.count() ? next : best;
        }
        return best;
    }

    /**
     * Of values met equally often, more than once, InfluxDB takes the greatest that was first met
     * before the one below it was last met; if all are met once, the least.
     */
    private MetValue mode(int slot) {
        MetValue best = null;
        for (Iterator<MetValue> all = values.modeCandidates(slot); all.hasNext(); ) {
            MetValue next = all.next();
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
