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
        super(type, ascending, false);
        this.counted = counted;
    }

    @Override
    public List<Result> results(int slot) {
        return ImmutableList.copyOf(each(slot));
    }

    @Override
    public Iterator<Result> each(int slot) {
        if (counted) {
            return values.any(slot)
                    ? Result.of(values.count(slot)).iterator()
                    : Iterators.forArray();
        }
        return Iterators.transform(
                values.byTime(slot), value -> new Result(value.value(type), 0, null));
    }
}
