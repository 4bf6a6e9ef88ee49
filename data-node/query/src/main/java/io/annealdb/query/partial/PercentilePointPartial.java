package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A percentile whose point is shown: that needs all numbers of a bucket with their times. It grows
 * with the points, not with the buckets: these are held in arrays, on disk once they are too many,
 * and the one that is wanted is selected instead of sorting all.
 */
final class PercentilePointPartial implements PartialAggregate {
    private static final int AT_ONCE_MIN = 64;

    private final boolean floats;
    private final double rank;
    private final PickedRow beside;
    private final boolean withBeside;
    private final boolean besideHasFields;
    private final boolean ascending;

    /** By slot; numbers as {@link Values#ordered} has them. */
    private final List<HeldPoints> points = new ArrayList<>();

    private long valueBytes;

    /** So many may be looked at together; once some are on disk not all. */
    private int atOnce = Integer.MAX_VALUE;

    /**
     * @param beside reads the other columns of the statement at the point of a percentile
     * @param ascending the order of time in which points of one value are looked at
     */
    PercentilePointPartial(FieldType type, double rank, PickedRow beside, boolean ascending) {
        this.floats = type == FieldType.FLOAT;
        this.rank = rank;
        this.beside = beside;
        this.withBeside = !beside.columns().isEmpty();
        this.besideHasFields = !beside.ofTags();
        this.ascending = ascending;
    }

    private long ordered(long bits) {
        return Values.ordered(floats, bits);
    }

    private Object value(long ordered) {
        return Values.of(floats ? FieldType.FLOAT : FieldType.INTEGER, ordered(ordered), null);
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        HeldPoints here = at(slot);
        Column column = run.columns()[columnIndex];
        long before = here.heapBytes();
        Object[] others = null;
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                if (withBeside && (others == null || besideHasFields)) {
                    others = beside.at(run, row);
                }
                here.add(ordered(column.bits()[row]), run.times()[row], others);
            }
        }
        valueBytes += here.heapBytes() - before;
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    @Override
    public long spillable(int slot) {
        return slot < points.size() ? points.get(slot).heapBytes() : 0;
    }

    @Override
    public void spill(int slot, Spill spill) {
        if (slot < points.size()) {
            HeldPoints here = points.get(slot);
            valueBytes -= here.heapBytes();
            here.spillTo(spill);
            lookAtFewer(here, spill);
        }
    }

    private void lookAtFewer(HeldPoints here, Spill spill) {
        if (here.isSpilled()) {
            atOnce =
                    (int)
                            Math.min(
                                    atOnce,
                                    Math.max(
                                            AT_ONCE_MIN,
                                            spill.bytesInMemory() / HeldPoints.POINT_BYTES));
        }
    }

    @Override
    public void save(int slot, ByteWriter out) {
        at(slot).save(out);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        HeldPoints here = at(slot);
        here.load(in, withBeside, spill);
        valueBytes += here.heapBytes();
        lookAtFewer(here, spill);
    }

    private HeldPoints at(int slot) {
        while (points.size() <= slot) {
            points.add(new HeldPoints());
        }
        return points.get(slot);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        PercentilePointPartial others = (PercentilePointPartial) other;
        if (otherSlot < others.points.size()) {
            HeldPoints theirs = others.points.get(otherSlot);
            HeldPoints here = at(slot);
            valueBytes -= here.heapBytes();
            here.addAll(theirs);
            valueBytes += here.heapBytes();
            atOnce = Math.min(atOnce, others.atOnce);
        }
    }

    @Override
    public List<Result> results(int slot) {
        if (slot >= points.size() || points.get(slot).count() == 0) {
            return List.of();
        }
        HeldPoints here = points.get(slot);
        long at = QuantilePartial.placeOf(rank, here.count());
        if (at < 0) {
            return List.of();
        }
        RankSearch.Source numbers =
                sink -> here.forEach((some, times, count) -> sink.listed(some, count));
        return List.of(result(here, new RankSearch(numbers, here.count(), at, atOnce).key(), at));
    }

    /** The point at a place in the order of numbers, and of times where these are equal. */
    private Result result(HeldPoints here, long number, long at) {
        long[] less = {0};
        here.forEach((some, times, count) -> {
            for (int i = 0; i < count; i++) {
                less[0] += some[i] < number ? 1 : 0;
            }
        });
        return amongEqual(here, number, here.countOf(number), at - less[0]);
    }

    /** Of a slot that has only points of that value; empty if they are too few. */
    Optional<Result> result(int slot, ValueRank wanted) {
        HeldPoints here = at(slot);
        return wanted.equalBefore() < here.count()
                ? Optional.of(
                        amongEqual(
                                here, ordered(wanted.bits()), here.count(), wanted.equalBefore()))
                : Optional.empty();
    }

    /**
     * @param equal how many points have the number
     * @param place among these
     */
    private Result amongEqual(HeldPoints here, long number, long equal, long place) {
        long byTime = ascending ? place : equal - 1 - place;
        long time =
                new RankSearch(sink -> giveTimes(here, number, sink), equal, byTime, atOnce).key();
        Object[] others =
                withBeside
                        ? here.beside(number, time, place - countSooner(here, number, time))
                        : null;
        return new Result(value(number), time, others);
    }

    private static void giveTimes(HeldPoints here, long number, RankSearch.Sink sink) {
        long[] one = new long[1];
        here.forEach((some, times, count) -> {
            for (int i = 0; i < count; i++) {
                if (some[i] == number) {
                    one[0] = times[i];
                    sink.listed(one, 1);
                }
            }
        });
    }

    /** How many points of a number come before those of a time. */
    private long countSooner(HeldPoints here, long number, long time) {
        long[] count = {0};
        here.forEach((some, times, size) -> {
            for (int i = 0; i < size; i++) {
                boolean sooner = ascending ? times[i] < time : times[i] > time;
                count[0] += sooner && some[i] == number ? 1 : 0;
            }
        });
        return count[0];
    }
}
