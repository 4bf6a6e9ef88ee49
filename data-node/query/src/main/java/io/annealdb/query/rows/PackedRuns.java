package io.annealdb.query.rows;

import io.annealdb.points.SeriesKey;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs that are held, one after another in a few arrays: as objects, each collection of garbage
 * would copy hundreds of thousands of them. For one thread.
 *
 * <pre>
 *   length 4 │ rows 4 │ fields 4 │ texts 4 │ key's length 4 │ key │ times │ bits │ present
 * </pre>
 */
final class PackedRuns {
    private static final int FIRST_CHUNK_BYTES = 4 << 10;
    private static final int CHUNK_BYTES_MAX = 256 << 10;
    private static final int HEAD_BYTES = 5 * Integer.BYTES;
    private static final int ROWS_AT = Integer.BYTES;
    private static final int TEXTS_AT = 3 * Integer.BYTES;
    private static final int NO_TEXTS = -1;

    /** What an array takes beside its bytes. */
    private static final int TEXT_BYTES = 24;

    private final StoredColumns columns;
    private final List<ByteBuffer> chunks = new ArrayList<>();
    private final List<byte[][][]> texts = new ArrayList<>(); // of the runs that have some

    /**
     * @param columns of all runs
     */
    PackedRuns(StoredColumns columns) {
        this.columns = columns;
    }

    /**
     * @return its place
     */
    long add(StoredRun run) {
        byte[] key = run.series().bytes();
        int values = run.bits().length;
        int present = run.present() == null ? 0 : values;
        int length = HEAD_BYTES + key.length + Long.BYTES * (run.times().length + values) + present;
        ByteBuffer out = roomFor(length);
        final long place = place(out);
        out.putInt(length).putInt(run.times().length).putInt(run.width());
        out.putInt(keep(run.texts())).putInt(key.length).put(key);
        for (long time : run.times()) {
            out.putLong(time);
        }
        for (long value : run.bits()) {
            out.putLong(value);
        }
        for (int i = 0; i < present; i++) {
            out.put((byte) (run.present()[i] ? 1 : 0));
        }
        return place;
    }

    private int keep(byte[][][] some) {
        if (some == null) {
            return NO_TEXTS;
        }
        texts.add(some);
        return texts.size() - 1;
    }

    /** The run that another holds at a place. */
    long add(PackedRuns other, long place) {
        ByteBuffer from = other.chunk(place);
        int length = from.getInt((int) place);
        ByteBuffer out = roomFor(length);
        final long copy = place(out);
        out.put(from.array(), (int) place, length);
        out.putInt((int) copy + TEXTS_AT, keep(other.texts(place)));
        return copy;
    }

    private long place(ByteBuffer last) {
        return (long) (chunks.size() - 1) << Integer.SIZE | last.position();
    }

    private ByteBuffer chunk(long place) {
        return chunks.get((int) (place >> Integer.SIZE));
    }

    private ByteBuffer roomFor(int length) {
        ByteBuffer last = chunks.isEmpty() ? null : chunks.getLast();
        if (last != null && last.remaining() >= length) {
            return last;
        }
        int next = last == null ? FIRST_CHUNK_BYTES : 2 * last.capacity();
        ByteBuffer chunk = ByteBuffer.allocate(Math.max(Math.min(next, CHUNK_BYTES_MAX), length));
        chunks.add(chunk);
        return chunk;
    }

    int rows(long place) {
        return chunk(place).getInt((int) place + ROWS_AT);
    }

    /** What a run takes in memory. */
    long bytes(long place) {
        long bytes = chunk(place).getInt((int) place);
        byte[][][] fields = texts(place);
        for (int field = 0; fields != null && field < fields.length; field++) {
            for (int i = 0; fields[field] != null && i < fields[field].length; i++) {
                bytes += fields[field][i] == null ? 0 : TEXT_BYTES + fields[field][i].length;
            }
        }
        return bytes;
    }

    private byte[][][] texts(long place) {
        int number = chunk(place).getInt((int) place + TEXTS_AT);
        return number == NO_TEXTS ? null : texts.get(number);
    }

    StoredRun get(long place) {
        ByteBuffer in = chunk(place).duplicate();
        int end = (int) place + in.getInt((int) place);
        in.position((int) place + ROWS_AT);
        int rows = in.getInt();
        int width = in.getInt();
        in.getInt();
        int key = in.getInt();
        SeriesKey series = SeriesKey.ofCanonical(in.array(), in.position(), in.position() + key);
        in.position(in.position() + key);
        long[] times = longs(rows, in);
        long[] bits = longs(rows * width, in);
        boolean[] present = in.position() == end ? null : new boolean[bits.length];
        for (int i = 0; present != null && i < present.length; i++) {
            present[i] = in.get() != 0;
        }
        return new StoredRun(0, series, columns, times, bits, present, texts(place));
    }

    private static long[] longs(int count, ByteBuffer in) {
        long[] longs = new long[count];
        for (int i = 0; i < count; i++) {
            longs[i] = in.getLong();
        }
        return longs;
    }
}
