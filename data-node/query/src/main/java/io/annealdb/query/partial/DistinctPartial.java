package io.annealdb.query.partial;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import java.util.Iterator;
import java.util.List;

/** The distinct values, in the order of their first rows, or their number. */
final class DistinctPartial extends DistinctValuesPartial {
    private final boolean counted;

    DistinctPartial(boolean counted, FieldType type, boolean ascending) {
        super(type, ascending, false, false);
        this.counted = counted;
    }

    @Override
    public List<Result> results(int slot) {
        return counted
                ? result(slot).map(count -> Result.of(count.number())).orElse(List.of())
                : ImmutableList.copyOf(each(slot));
    }

    /** Only of their number. */
    @Override
    DistinctValue resultOf(DistinctValues all, int slot) {
        return DistinctValue.once(all.count(slot), 0);
    }

    @Override
    public Iterator<Result> each(int slot) {
        if (counted) {
            return results(slot).iterator();
        }
        return Iterators.transform(
                values().byTime(slot), value -> new Result(value.value(type), 0, null));
    }
}
