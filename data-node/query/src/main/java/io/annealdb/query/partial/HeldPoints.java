package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * The points of a bucket, each a number and its time, and what stands beside them where that is
 * wanted: the latest in memory, others where a {@link Spill} has them.
 */
final class HeldPoints {
    /** A value, its time, and its place in the copy that a result is selected from. */
    static final int POINT_BYTES = 3 * Long.BYTES;

    /** Read at once. */
    private static final int PIECE_POINTS = 1 << 14;

    /** Written at once of what stands beside points. */
    private static final int BESIDE_BYTES = 64 << 10;

    /** A segment of a spill: where it begins, and its points. */
    private static final int SEGMENT = 2;

    /** Takes points piece by piece; the arrays are used again, and longer than what is in them. */
    interface Sink {
        void take(long[] numbers, long[] times, int count);
    }

    private long[] numbers = {};
    private long[] times = {};

    /** Null without columns; an element is null where it is the same as the one before it. */
    private Object[][] beside;

    private Object[] lastBeside;
    private long besideBytes; // of what stands there
    private int size;
    private Spill spill;
    private long[] segments = {};
    private int segmentsEnd;
    private long spilled;

    /**
     * @param others what stands beside it; null for nothing, then also for all other points
     */
    void add(long number, long time, Object[] others) {
        if (size == numbers.length) {
            grow(size + 1);
        }
        if (others != lastBeside) {
            beside = beside == null ? new Object[numbers.length][] : beside;
            beside[size] = others;
            besideBytes += Values.heapBytes(others);
            lastBeside = others;
        }
        numbers[size] = number;
        times[size++] = time;
    }

    /** Adds the rows that have a value, each as {@link Values#orderedByValue} has it. */
    void add(boolean floats, long[] rowTimes, Column column, int from, int to) {
        long[] bits = column.bits();
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                if (size == numbers.length) {
                    grow(size + (column.present() == null ? to - row : 1));
                }
                numbers[size] = Values.orderedByValue(floats, bits[row]);
                times[size++] = rowTimes[row];
            }
        }
    }

    /** Takes in those of the same statement, after its own. */
    void addAll(HeldPoints others) {
        if (beside != null && others.isSpilled()) {
            spillTo(others.spill); // of equal points the order says what stands beside the result
        }
        grow(size + others.size);
        System.arraycopy(others.numbers, 0, numbers, size, others.size);
        System.arraycopy(others.times, 0, times, size, others.size);
        if (others.beside != null) {
            beside = beside == null ? new Object[numbers.length][] : beside;
            System.arraycopy(others.beside, 0, beside, size, others.size);
            lastBeside = others.lastBeside;
        }
        size += others.size;
        besideBytes += others.besideBytes;
        for (int at = 0; at < others.segmentsEnd; at += SEGMENT) {
            spill = others.spill;
            addSegment(others.segments[at], others.segments[at + 1]);
        }
    }

    private void grow(int needed) {
        if (needed > numbers.length) {
            int length = Math.max(needed, 8 + numbers.length + numbers.length / 2);
            numbers = Arrays.copyOf(numbers, length);
            times = Arrays.copyOf(times, length);
            beside = beside == null ? null : Arrays.copyOf(beside, length);
        }
    }

    private void addSegment(long at, long points) {
        if (segmentsEnd == segments.length) {
            segments = Arrays.copyOf(segments, 2 * SEGMENT + 2 * segmentsEnd);
        }
        segments[segmentsEnd++] = at;
        segments[segmentsEnd++] = points;
        spilled += points;
    }

    long count() {
        return size + spilled;
    }

    /** How many are in memory. */
    int held() {
        return size;
    }

    /** How many points have a number. */
    long countOf(long number) {
        long[] count = {0};
        forEachNumbers((some, size) -> {
            for (int i = 0; i < size; i++) {
                count[0] += some[i] == number ? 1 : 0;
            }
        });
        return count[0];
    }

    /** What those in memory take, about. */
    long heapBytes() {
        return (long) POINT_BYTES * size + besideBytes;
    }

    /** Whether some are on disk. */
    boolean isSpilled() {
        return segmentsEnd > 0;
    }

    /** Writes down what is in memory. */
    void spillTo(Spill where) {
        if (size > 0) {
            long[] places = beside == null ? null : besideTo(where);
            long at =
                    places == null
                            ? where.appendAll(size, numbers, times)
                            : where.appendAll(size, numbers, times, places);
            spill = where;
            addSegment(at, size);
            dropHeld();
        }
    }

    /** Forgets those in memory. */
    void dropHeld() {
        numbers = new long[0];
        times = numbers;
        beside = null;
        lastBeside = null;
        besideBytes = 0;
        size = 0;
    }

    /** Writes down what stands beside points, each with its length before it; where each begins. */
    private long[] besideTo(Spill where) {
        long[] places = new long[size];
        ByteWriter out = new ByteWriter((int) Math.min(besideBytes, BESIDE_BYTES));
        ByteWriter one = new ByteWriter(64);
        for (int from = 0, to; from < size; from = to) {
            out.clear();
            for (to = from; to < size && (out.size() < BESIDE_BYTES || beside[to] == null); to++) {
                if (beside[to] == null) {
                    places[to] = places[to - 1]; // tags are the same in all rows of a run
                } else {
                    places[to] = out.size();
                    one.clear();
                    Values.write(beside[to], one);
                    out.writeInt(one.size());
                    out.writeBytes(one.array(), 0, one.size());
                }
            }
            long begin = where.append(out.array(), out.size());
            for (int i = from; i < to; i++) {
                places[i] += begin;
            }
        }
        return places;
    }

    /** Gives all points; those of equal time in any order. */
    void forEach(Sink sink) {
        forEach(sink, true);
    }

    /** The same without their times: gives arrays, and how many numbers are in each. */
    void forEachNumbers(ObjIntConsumer<long[]> sink) {
        forEach((some, noTimes, count) -> sink.accept(some, count), false);
    }

    private void forEach(Sink sink, boolean withTimes) {
        if (segmentsEnd > 0) {
            long[] someNumbers = new long[(int) Math.min(spilled, PIECE_POINTS)];
            long[] theirTimes = new long[withTimes ? someNumbers.length : 0];
            for (int segment = 0; segment < segmentsEnd; segment += SEGMENT) {
                long points = segments[segment + 1];
                for (long from = 0; from < points; from += PIECE_POINTS) {
                    int count = (int) Math.min(PIECE_POINTS, points - from);
                    long at = segments[segment] + from * Long.BYTES;
                    spill.read(at, someNumbers, count);
                    if (withTimes) {
                        spill.read(at + points * Long.BYTES, theirTimes, count);
                    }
                    sink.take(someNumbers, theirTimes, count);
                }
            }
        }
        forEachHeld(sink);
    }

    /** Gives those in memory, all at once. */
    void forEachHeld(Sink sink) {
        if (size > 0) {
            sink.take(numbers, times, size);
        }
    }

    /**
     * What stands beside one of the points that have a number and a time; null if nothing does.
     *
     * @param place which of them, from 0
     */
    Object[] beside(long number, long time, long place) {
        long left = place;
        for (int segment = 0; segment < segmentsEnd; segment += SEGMENT) {
            long points = segments[segment + 1];
            long[] some = new long[(int) Math.min(points, PIECE_POINTS)];
            long[] theirTimes = new long[some.length];
            for (long from = 0; from < points; from += PIECE_POINTS) {
                int count = (int) Math.min(PIECE_POINTS, points - from);
                long at = segments[segment] + from * Long.BYTES;
                spill.read(at, some, count);
                spill.read(at + points * Long.BYTES, theirTimes, count);
                for (int i = 0; i < count; i++) {
                    if (some[i] == number && theirTimes[i] == time && left-- == 0) {
                        return besideAt(at + 2 * points * Long.BYTES + (long) i * Long.BYTES);
                    }
                }
            }
        }
        for (int i = 0; i < size; i++) {
            if (numbers[i] == number && times[i] == time && left-- == 0) {
                return beside == null ? null : heldBeside(i);
            }
        }
        throw new IllegalStateException("no such point");
    }

    private Object[] heldBeside(int point) {
        int first = point;
        while (beside[first] == null) {
            first--;
        }
        return beside[first];
    }

    /**
     * @param at where it stands at which place it begins
     */
    private Object[] besideAt(long at) {
        long[] place = new long[1];
        spill.read(at, place, 1);
        byte[] length = spill.read(place[0], Integer.BYTES);
        int bytes = new ByteReader(length, 0, Integer.BYTES).readInt();
        byte[] written = spill.read(place[0] + Integer.BYTES, bytes);
        return (Object[]) Values.read(new ByteReader(written, 0, bytes));
    }

    /** Writes them for {@link #load}; those on disk stay where they are. */
    void save(ByteWriter out) {
        out.writeUnsigned(segmentsEnd);
        for (int i = 0; i < segmentsEnd; i++) {
            out.writeUnsigned(segments[i]);
        }
        out.writeUnsigned(size);
        Object[] current = null;
        for (int i = 0; i < size; i++) {
            out.writeLong(numbers[i]);
            out.writeLong(times[i]);
            if (beside != null) {
                current = beside[i] == null ? current : beside[i];
                Values.write(current, out);
            }
        }
    }

    /**
     * @param withBeside whether something stands beside points
     * @param from has those on disk
     */
    void load(ByteReader in, boolean withBeside, Spill from) {
        spill = from;
        for (int left = in.readCount(in.remaining(), "segments"); left > 0; left -= SEGMENT) {
            addSegment(in.readUnsigned(), in.readUnsigned());
        }
        int count = in.readCount(in.remaining(), "points");
        grow(count);
        for (int i = 0; i < count; i++) {
            long number = in.readLong();
            add(number, in.readLong(), withBeside ? (Object[]) Values.read(in) : null);
        }
    }
}
