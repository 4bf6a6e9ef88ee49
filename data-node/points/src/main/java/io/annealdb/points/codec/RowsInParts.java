package io.annealdb.points.codec;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads what {@link RowsCodec} has written a part at a time: a few kilobytes may hold millions of
 * rows. Beside the part it holds the packed body, and one value for each field of each series. For
 * one thread.
 *
 * <pre>
 *   series │ shapes │ stamps │ times │ columns, shape by shape
 *     ▲        ▲        ▲        ▲       ▲ ▲ ▲    a cursor each, all at the same row
 * </pre>
 */
public final class RowsInParts {
    private final ByteReader body;
    private final int size;
    private final int[] seriesAt; // where in the body each key stands
    private final Shape[] shapes;
    private final Stamp[] stamps;
    private final Runs.Cursor seriesOf;
    private final Runs.Cursor shapeOf;
    private final Runs.Cursor stampOf;
    private final Runs.Cursor times;
    private final ColumnCursor[][] columns;
    private final Slots slots;
    private final long heapBytes;
    private int row;

    /**
     * @throws MalformedException if bytes {@code [from, to)} are not exactly one batch
     */
    public RowsInParts(byte[] bytes, int from, int to) {
        body = Envelope.open(RowsCodec.VERSION, bytes, from, to);
        size = body.readCount(Math.min(RowsCodec.ROWS_MAX, 8L * body.remaining()), "rows");
        seriesAt = new int[body.readCount(body.remaining(), "series")];
        for (int i = 0; i < seriesAt.length; i++) {
            seriesAt[i] = body.position();
            body.skip(body.readCount(body.remaining(), "bytes of a series key"));
        }
        shapes = ShapesCodec.read(body);
        stamps = RowsCodec.readStamps(body);
        seriesOf = Runs.Cursor.over(body, size);
        shapeOf = Runs.Cursor.over(body, size);
        stampOf = stamps.length == 1 ? null : Runs.Cursor.over(body, size);
        times = Runs.Cursor.over(body, size);
        slots = new Slots(seriesAt.length, shapes.length);
        int[] members = members();
        long values = 0;
        long shapeBytes = 0;
        int textsAt = body.position();
        columns = new ColumnCursor[shapes.length][];
        for (int shape = 0; shape < shapes.length; shape++) {
            columns[shape] = new ColumnCursor[shapes[shape].size()];
            values += (long) members[shape] * columns[shape].length;
            shapeBytes += shapes[shape].heapBytes();
            for (int column = 0; column < columns[shape].length; column++) {
                columns[shape][column] =
                        ColumnCursor.over(body, shapes[shape].type(column), members[shape]);
            }
        }
        heapBytes = 24L * size + Long.BYTES * values + shapeBytes + body.position() - textsAt;
        body.end();
    }

    /** About what all rows together take in memory. */
    public long heapBytes() {
        return heapBytes;
    }

    /** How many rows each shape has. */
    private int[] members() {
        int[] members = new int[shapes.length];
        Runs.Cursor each = shapeOf.again();
        for (int i = 0; i < size; i++) {
            members[each.nextIndex(shapes.length, "shape")]++;
        }
        return members;
    }

    public boolean hasNext() {
        return row < size;
    }

    /**
     * The next rows, one at least.
     *
     * @param heapBytesMax after which no more are taken
     */
    public Rows next(long heapBytesMax) {
        Rows.Builder out = Rows.builder();
        do {
            int series = seriesOf.nextIndex(seriesAt.length, "series");
            int shape = shapeOf.nextIndex(shapes.length, "shape");
            int stamp = stampOf == null ? 0 : stampOf.nextIndex(stamps.length, "stamp");
            out.row(
                    out.series(key(series)),
                    times.next(),
                    out.shape(shapes[shape]),
                    out.stamp(stamps[stamp]));
            int slot = slots.of(shape, series);
            for (ColumnCursor column : columns[shape]) {
                out.value(column.next(slot, out));
            }
            row++;
        } while (row < size && out.heapBytes() < heapBytesMax);
        return out.build();
    }

    private SeriesKey key(int series) {
        return body.from(seriesAt[series]).readSeries();
    }

    /**
     * Numbers the series of each shape in the order in which they come. Nearly every series has one
     * shape alone.
     */
    private static final class Slots {
        private final int[] firstShape; // of each series, plus one; 0: it has not come yet
        private final int[] firstSlot;
        private final Map<Long, Integer> others = new HashMap<>();
        private final int[] used; // by each shape

        Slots(int series, int shapes) {
            firstShape = new int[series];
            firstSlot = new int[series];
            used = new int[shapes];
        }

        int of(int shape, int series) {
            if (firstShape[series] == 0) {
                firstShape[series] = shape + 1;
                firstSlot[series] = used[shape]++;
            }
            return firstShape[series] == shape + 1
                    ? firstSlot[series]
                    : others.computeIfAbsent((long) shape << 32 | series, pair -> used[shape]++);
        }
    }
}
