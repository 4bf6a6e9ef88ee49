package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Some of the points of a bucket, each equally likely. A point's chance comes from the point: so
 * that parts merge, and the same points are drawn from the same data.
 */
final class SamplePartial implements PartialAggregate {
    /** A point, and its place in a list. */
    private static final int POINT_BYTES = 48;

    /** Beyond twice those that are wanted, so many points are not worth a sort. */
    private static final int SPARE_POINTS = 8;

    private record Drawn(long lot, Object value, long time, Object[] beside) {
        long heapBytes() {
            return POINT_BYTES + Values.heapBytes(value) + Values.heapBytes(beside);
        }
    }

    private static final Comparator<Drawn> BY_LOT =
            Comparator.comparingLong(Drawn::lot).thenComparingLong(Drawn::time);

    private final int size;
    private final PickedRow beside;
    private final List<List<Drawn>> drawn = new ArrayList<>();

    /** The slots whose lists begin with enough points, by their lots: no higher lot is drawn. */
    private final BitSet full = new BitSet();

    private long valueBytes;

    SamplePartial(int size, PickedRow beside) {
        this.size = size;
        this.beside = beside;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        Column column = run.columns()[columnIndex];
        List<Drawn> here = at(slot);
        long series = run.series().hashCode();
        for (int row = from; row < to; row++) {
            long time = run.times()[row];
            long lot = lot(time, series);
            if (column.has(row) && !(full.get(slot) && lot > here.get(size - 1).lot())) {
                Drawn point = new Drawn(lot, Values.of(column, row), time, beside.at(run, row));
                here.add(point);
                valueBytes += point.heapBytes();
                shrink(slot);
            }
        }
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    /** Of those that are drawn at the end. */
    @Override
    public long pickedBytes() {
        long points = 0;
        long left = 0;
        for (List<Drawn> here : drawn) {
            points += here.size();
            left += Math.min(here.size(), size);
        }
        return points == 0 ? 0 : valueBytes / points * left;
    }

    @Override
    public long pickedBytes(int slot) {
        return slot >= drawn.size()
                ? 0
                : heapBytes(drawn.get(slot).subList(0, Math.min(size, drawn.get(slot).size())));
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

    /** Lets go of what cannot be drawn any more, now and then. */
    private void shrink(int slot) {
        List<Drawn> here = drawn.get(slot);
        if (here.size() > 2L * size + SPARE_POINTS) {
            keepBest(here);
            full.set(slot);
        }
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
    public void save(int slot, ByteWriter out) {
        List<Drawn> here = at(slot);
        keepBest(here);
        out.writeUnsigned(here.size());
        for (Drawn point : here) {
            out.writeLong(point.lot());
            out.writeLong(point.time());
            Values.write(point.value(), out);
            Values.write(point.beside(), out);
        }
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        List<Drawn> here = at(slot);
        for (int left = in.readCount(in.remaining(), "points"); left > 0; left--) {
            long lot = in.readLong();
            long time = in.readLong();
            here.add(new Drawn(lot, Values.read(in), time, (Object[]) Values.read(in)));
        }
        valueBytes += heapBytes(here);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        List<List<Drawn>> theirs = ((SamplePartial) other).drawn;
        if (otherSlot < theirs.size()) {
            at(slot).addAll(theirs.get(otherSlot));
            valueBytes += heapBytes(theirs.get(otherSlot));
            shrink(slot);
        }
    }

    @Override
    public List<Result> results(int slot) {
        if (slot >= drawn.size()) {
            return List.of();
        }
        keepBest(drawn.get(slot));
        return drawn.get(slot).stream()
                .map(each -> new Result(each.value(), each.time(), each.beside()))
                .toList();
    }
}
