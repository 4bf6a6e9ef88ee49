package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * The points that top() or bottom() picks, the earlier of equal ones. With tags, at most one point
 * of each combination of their values; of equal points then that of the first combination.
 */
final class ExtremesPartial extends PickingPartial<RankedPoint> {

    private static final String[] NO_TAGS = {};

    private final boolean top;
    private final boolean floats;
    private final int wanted;
    private final List<ColumnRef> per;
    private final PickedRow beside;
    private final boolean besideTags;
    private Ranking[] rankings = new Ranking[8]; // by slot; null where it has no points
    private long valueBytes;

    /** The series of the last run, which mostly has many buckets, and what its points share. */
    private SeriesKey series;

    private String[] tags = NO_TAGS;
    private Object[] shown; // null until a point has needed them, and where fields are shown

    ExtremesPartial(Aggregate call, PickedRow beside) {
        super((int) call.parameter());
        this.top = call.function().equals("top");
        this.floats = call.argument().type() == FieldType.FLOAT;
        this.wanted = (int) call.parameter();
        this.per = call.per();
        this.beside = beside;
        this.besideTags = beside.ofTags();
    }

    /** The two zeros are equal, and what is not a number is the greatest. */
    private long rank(long bits) {
        long plain = floats ? Double.doubleToLongBits(Double.longBitsToDouble(bits) + 0.0) : bits;
        return top ? ~Values.ordered(floats, plain) : Values.ordered(floats, plain);
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        Column column = run.columns()[columnIndex];
        int best = bestRow(column, run.times(), from, to);
        if (best < 0
                || !mayPick(slot, rank(column.bits()[best]), run.times()[best], run.series())) {
            return;
        }
        if (wanted == 1 || !per.isEmpty()) {
            add(slot, point(run, column, best));
            return;
        }
        // The best rows of a counter are its last. Only a subquery has a time twice in a series.
        int step = best - from > to - best && !beside.ofSubquery() ? -1 : 1;
        for (int row = step > 0 ? from : to - 1; row >= from && row < to; row += step) {
            if (column.has(row) && !excludes(slot, rank(column.bits()[row]), run.times()[row])) {
                add(slot, point(run, column, row));
            }
        }
    }

    /** The first of those that no other row beats; negative if none has a value. */
    private int bestRow(Column column, long[] times, int from, int to) {
        int best = -1;
        long bestRank = 0;
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                long rank = rank(column.bits()[row]);
                if (best < 0 || (rank == bestRank ? times[row] < times[best] : rank < bestRank)) {
                    best = row;
                    bestRank = rank;
                }
            }
        }
        return best;
    }

    /** False for most rows, which so cost no object. */
    private boolean mayPick(int slot, long rank, long time, SeriesKey of) {
        if (excludes(slot, rank, time)) {
            return false;
        }
        enter(of);
        return ranking(slot) == null || !ranking(slot).hasBetter(rank, time, tags);
    }

    private boolean excludes(int slot, long rank, long time) {
        RankedPoint floor = floor(slot);
        return floor != null && floor.beats(rank, time)
                || ranking(slot) != null && ranking(slot).excludes(rank, time);
    }

    private void enter(SeriesKey next) {
        if (next != series) {
            series = next;
            shown = null;
            tags = per.isEmpty() ? NO_TAGS : new String[per.size()];
            for (int i = 0; i < tags.length; i++) {
                tags[i] = next.tag(per.get(i).name());
            }
        }
    }

    /** Of the series that was entered. */
    private RankedPoint point(SeriesColumns run, Column column, int row) {
        if (shown == null || !besideTags) {
            shown = beside.at(run, row);
        }
        return new RankedPoint(
                rank(column.bits()[row]),
                run.times()[row],
                (Number) Values.of(column, row),
                beside.breaksTiesByKey() ? series : null,
                shown,
                tags);
    }

    /** A run is accepted if it cannot change the result. */
    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return (column.type() == FieldType.FLOAT || column.type() == FieldType.INTEGER)
                && !mayPick(
                        slot, rank(top ? column.max() : column.min()), run.minTime(), run.series());
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        // None of its points is picked.
    }

    private Ranking ranking(int slot) {
        return slot < rankings.length ? rankings[slot] : null;
    }

    private void add(int slot, RankedPoint point) {
        if (slot >= rankings.length) {
            rankings = Arrays.copyOf(rankings, Math.max(slot + 1, 2 * rankings.length));
        }
        valueBytes -= heldBytes(slot);
        if (rankings[slot] == null) {
            rankings[slot] = new Ranking(wanted);
        }
        rankings[slot].add(point);
        valueBytes += heldBytes(slot);
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    @Override
    long bestHeldBytes() {
        return valueBytes;
    }

    @Override
    int slots() {
        return rankings.length;
    }

    @Override
    List<RankedPoint> held(int slot) {
        return bestHeld(slot);
    }

    @Override
    List<RankedPoint> bestHeld(int slot) {
        if (ranking(slot) == null) {
            return List.of();
        }
        valueBytes -= heldBytes(slot);
        List<RankedPoint> best = rankings[slot].best();
        valueBytes += heldBytes(slot);
        return best;
    }

    @Override
    long heldBytes(int slot) {
        return ranking(slot) == null ? 0 : rankings[slot].heapBytes();
    }

    @Override
    void forgetHeld(int slot) {
        if (ranking(slot) != null) {
            valueBytes -= heldBytes(slot);
            rankings[slot] = null;
        }
    }

    @Override
    void mergeHeld(int slot, PartialAggregate other, int otherSlot) {
        for (RankedPoint point : ((ExtremesPartial) other).bestHeld(otherSlot)) {
            add(slot, point);
        }
    }

    @Override
    void saveHeld(int slot, ByteWriter out) {
        send(slot, out);
    }

    @Override
    void loadHeld(int slot, ByteReader in) {
        receive(slot, in);
    }

    /** A number of lists, each with its tags and its points: one a combination of tags. */
    @Override
    public void send(int slot, ByteWriter out) {
        List<RankedPoint> best = bestHeld(slot);
        int length = per.isEmpty() ? Math.max(1, best.size()) : 1;
        out.writeUnsigned(best.size() / length);
        for (int at = 0; at < best.size(); at++) {
            if (at % length == 0) {
                writeTags(best.get(at), out);
                out.writeUnsigned(length);
            }
            write(best.get(at), out);
        }
    }

    @Override
    public void receive(int slot, ByteReader in) {
        for (int lists = in.readCount(in.remaining(), "lists"); lists > 0; lists--) {
            String[] ofList = readTags(in);
            for (int left = in.readCount(in.remaining(), "points"); left > 0; left--) {
                add(slot, read(in, ofList));
            }
        }
    }

    private static void writeTags(RankedPoint point, ByteWriter out) {
        for (String tag : point.tags()) {
            out.writeText(tag);
        }
    }

    private static void write(RankedPoint point, ByteWriter out) {
        Values.write(point.value(), out);
        out.writeLong(point.time());
        if (point.series() != null) {
            out.writeBlock(point.series().bytes());
        }
        Values.write(point.beside(), out);
    }

    private String[] readTags(ByteReader in) {
        String[] read = per.isEmpty() ? NO_TAGS : new String[per.size()];
        Arrays.setAll(read, any -> in.readText());
        return read;
    }

    private RankedPoint read(ByteReader in, String[] ofPoint) {
        Number value = (Number) Values.read(in);
        long rank = rank(Values.bits(floats ? FieldType.FLOAT : FieldType.INTEGER, value));
        long time = in.readLong();
        SeriesKey of = beside.breaksTiesByKey() ? in.readSeries() : null;
        return new RankedPoint(rank, time, value, of, (Object[]) Values.read(in), ofPoint);
    }

    @Override
    RecordForm<RankedPoint> form() {
        return new RecordForm<>() {
            @Override
            public void write(RankedPoint point, ByteWriter out) {
                writeTags(point, out);
                ExtremesPartial.write(point, out);
            }

            @Override
            public RankedPoint read(ByteReader in) {
                return ExtremesPartial.this.read(in, readTags(in));
            }

            @Override
            public long heapBytes(RankedPoint point) {
                return point.heapBytes();
            }
        };
    }

    @Override
    Iterator<RankedPoint> ranked(Iterator<RankedPoint> candidates, RecordSort<RankedPoint> sort) {
        if (per.isEmpty()) {
            return sort.sorted(candidates, RankedPoint.BEST_FIRST);
        }
        Comparator<RankedPoint> byTags = (a, b) -> Arrays.compare(a.tags(), b.tags());
        PeekingIterator<RankedPoint> all =
                Iterators.peekingIterator(
                        sort.sorted(candidates, byTags.thenComparing(RankedPoint.BEST_FIRST)));
        Iterator<RankedPoint> bestOfEach =
                new AbstractIterator<>() {
                    @Override
                    protected RankedPoint computeNext() {
                        if (!all.hasNext()) {
                            return endOfData();
                        }
                        RankedPoint best = all.next();
                        while (all.hasNext() && all.peek().hasTags(best.tags())) {
                            all.next();
                        }
                        return best;
                    }
                };
        return sort.sorted(bestOfEach, RankedPoint.BEST_FIRST);
    }
}
