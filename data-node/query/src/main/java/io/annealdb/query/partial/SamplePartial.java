package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * Some of the points of a bucket, each equally likely. A point's chance comes from the point: so
 * that parts merge, and the same points are drawn from the same data.
 */
final class SamplePartial extends PickingPartial<SamplePartial.Drawn> {
    /** A point, and its place in a list. */
    private static final int POINT_BYTES = 48;

    /** Beyond twice those that are wanted, so many points are not worth a sort. */
    private static final int SPARE_POINTS = 8;

    record Drawn(long lot, Object value, long time, Object[] beside) implements Candidate {
        long heapBytes() {
            return POINT_BYTES + Values.heapBytes(value) + Values.heapBytes(beside);
        }
    }

    private static final Comparator<Drawn> BY_LOT =
            Comparator.comparingLong(Drawn::lot).thenComparingLong(Drawn::time);

    private static final RecordForm<Drawn> FORM =
            new RecordForm<>() {
                @Override
                public void write(Drawn point, ByteWriter out) {
                    out.writeLong(point.lot());
                    out.writeLong(point.time());
                    Values.write(point.value(), out);
                    Values.write(point.beside(), out);
                }

                @Override
                public Drawn read(ByteReader in) {
                    long lot = in.readLong();
                    long time = in.readLong();
                    return new Drawn(lot, Values.read(in), time, (Object[]) Values.read(in));
                }

                @Override
                public long heapBytes(Drawn point) {
                    return point.heapBytes();
                }
            };

    private final int size;
    private final PickedRow beside;
    private final List<List<Drawn>> drawn = new ArrayList<>();

    private long valueBytes;

    SamplePartial(int size, PickedRow beside) {
        super(size);
        this.size = size;
        this.beside = beside;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        Column column = run.columns()[columnIndex];
        List<Drawn> here = at(slot);
        long series = run.series().hashCode();
        Drawn floor = floor(slot);
        for (int row = from; row < to; row++) {
            long time = run.times()[row];
            long lot = lot(time, series);
            if (column.has(row) && (floor == null || lot <= floor.lot())) {
                Drawn point = new Drawn(lot, Values.of(column, row), time, beside.at(run, row));
                here.add(point);
                valueBytes += point.heapBytes();
                floor = shrink(slot) ? floor(slot) : floor;
            }
        }
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    @Override
    long bestHeldBytes() {
        long points = 0;
        long left = 0;
        for (List<Drawn> here : drawn) {
            points += here.size();
            left += Math.min(here.size(), size);
        }
        return points == 0 ? 0 : valueBytes / points * left;
    }

    @Override
    RecordForm<Drawn> form() {
        return FORM;
    }

    @Override
    int slots() {
        return drawn.size();
    }

    @Override
    List<Drawn> held(int slot) {
        return at(slot);
    }

    @Override
    long heldBytes(int slot) {
        return heapBytes(at(slot));
    }

    @Override
    void forgetHeld(int slot) {
        valueBytes -= heldBytes(slot);
        drawn.set(slot, new ArrayList<>());
    }

    private static long heapBytes(List<Drawn> points) {
        return points.stream().mapToLong(Drawn::heapBytes).sum();
    }

    /** Evenly spread over all numbers, and the same for the same point. */
    private static long lot(long time, long series) {
        long mixed = (time ^ series * 0x9E3779B97F4A7C15L) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 30) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }

    /** Drops what cannot be drawn any more, if that is much; returns whether it was. */
    private boolean shrink(int slot) {
        List<Drawn> here = drawn.get(slot);
        if (here.size() <= 2L * size + SPARE_POINTS) {
            return false;
        }
        keepBest(here);
        floor(slot, here.get(size - 1));
        return true;
    }

    private void keepBest(List<Drawn> here) {
        here.sort(BY_LOT);
        if (here.size() > size) {
            List<Drawn> rest = here.subList(size, here.size());
            valueBytes -= heapBytes(rest);
            rest.clear();
        }
    }

    private List<Drawn> at(int slot) {
        while (drawn.size() <= slot) {
            drawn.add(new ArrayList<>());
        }
        return drawn.get(slot);
    }

    @Override
    void saveHeld(int slot, ByteWriter out) {
        send(slot, out);
    }

    @Override
    void loadHeld(int slot, ByteReader in) {
        receive(slot, in);
    }

    @Override
    public void send(int slot, ByteWriter out) {
        List<Drawn> best = bestHeld(slot);
        out.writeUnsigned(best.size());
        best.forEach(point -> FORM.write(point, out));
    }

    @Override
    public void receive(int slot, ByteReader in) {
        List<Drawn> here = at(slot);
        for (int left = in.readCount(in.remaining(), "points"); left > 0; left--) {
            here.add(FORM.read(in));
        }
        valueBytes += heapBytes(here);
    }

    @Override
    void mergeHeld(int slot, PartialAggregate other, int otherSlot) {
        List<List<Drawn>> theirs = ((SamplePartial) other).drawn;
        if (otherSlot < theirs.size()) {
            at(slot).addAll(theirs.get(otherSlot));
            valueBytes += heapBytes(theirs.get(otherSlot));
            shrink(slot);
        }
    }

    @Override
    List<Drawn> bestHeld(int slot) {
        keepBest(at(slot));
        return at(slot);
    }

    @Override
    Iterator<Drawn> ranked(Iterator<Drawn> candidates, RecordSort<Drawn> sort) {
        return sort.sorted(candidates, BY_LOT);
    }
}
