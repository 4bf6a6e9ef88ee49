package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The points behind the results of a group, as long as all its buckets together have few: then a
 * result can be reckoned in InfluxDB's steps, one point after another in order of time, and is its
 * result to the last digit.
 */
final class FewPoints {
    private static final int MOST = 64;

    private int size; // -1 once there were more
    private int[] slots = new int[4];
    private long[] times = new long[4];
    private double[] values = new double[4];

    void add(int slot, long time, double value) {
        if (size == MOST) {
            giveUp();
        }
        if (size < 0) {
            return;
        }
        if (size == slots.length) {
            slots = Arrays.copyOf(slots, size * 2);
            times = Arrays.copyOf(times, size * 2);
            values = Arrays.copyOf(values, size * 2);
        }
        slots[size] = slot;
        times[size] = time;
        values[size] = value;
        size++;
    }

    private void giveUp() {
        size = -1;
        slots = null;
        times = null;
        values = null;
    }

    void merge(int slot, FewPoints other, int otherSlot) {
        if (other.size < 0) {
            giveUp();
        }
        if (size >= 0) {
            other.places(otherSlot).forEach(i -> add(slot, other.times[i], other.values[i]));
        }
    }

    /** Those of a slot in order of time; empty if there were too many. */
    double[] values(int slot, boolean ascending) {
        if (size < 0) {
            return new double[0];
        }
        Comparator<Integer> byTime = Comparator.comparingLong(i -> times[i]);
        return places(slot)
                .boxed()
                .sorted(ascending ? byTime : byTime.reversed())
                .mapToDouble(i -> values[i])
                .toArray();
    }

    private IntStream places(int slot) {
        return IntStream.range(0, size).filter(i -> slots[i] == slot);
    }

    void write(int slot, ByteWriter out) {
        if (size < 0) {
            out.writeUnsigned(0);
            return;
        }
        out.writeUnsigned(places(slot).count());
        places(slot)
                .forEach(i -> {
                    out.writeLong(times[i]);
                    out.writeLong(Double.doubleToRawLongBits(values[i]));
                });
    }

    /** Reads what was written of a slot that has points. */
    void read(int slot, ByteReader in) {
        int count = in.readCount(MOST, "points");
        if (count == 0) {
            giveUp();
        }
        for (int i = 0; i < count; i++) {
            add(slot, in.readLong(), Double.longBitsToDouble(in.readLong()));
        }
    }
}
