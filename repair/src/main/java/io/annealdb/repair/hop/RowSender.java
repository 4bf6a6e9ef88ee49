package io.annealdb.repair.hop;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.job.HopPhase;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gathers rows into chunks and sends these. The stream is opened with the first chunk. */
final class RowSender implements Findings, Closeable {
    /** A chunk is cut when its plain size is about that; packed it is smaller. */
    private static final int CHUNK_BYTES = 512 << 10;

    private static final long ROW_BYTES = 16;
    private static final long VALUE_BYTES = 8;

    private final Successor successor;
    private final Throttle throttle;
    private final HopMeter meter;
    private final Map<List<Shape.Column>, Shape> shapes = new HashMap<>();
    private PushSession session; // null until the first chunk
    private Rows.Builder chunk = Rows.builder();
    private SeriesKey chunkSeries; // of the chunk's last row; null before the first
    private Shape chunkShape; // the same
    private int seriesIndex;
    private int shapeIndex;
    private long chunkBytes;
    private long chunkPoints;
    private long chunkValues;

    RowSender(Successor successor, Throttle throttle, HopMeter meter) {
        this.successor = successor;
        this.throttle = throttle;
        this.meter = meter;
    }

    @Override
    public void found(Leaf leaf, LeafDecision decision) throws IOException {
        BitSet sent = decision.sent();
        for (int at = sent.nextSetBit(0); at >= 0; ) {
            for (int end = leaf.endOfPoint(at); at >= 0 && at < end; ) {
                at = sent.nextSetBit(add(leaf, leaf.row(at), sent));
            }
            chunkPoints++;
            if (chunkBytes >= throttle.chunkBytesMax(CHUNK_BYTES)) {
                flush();
            }
        }
    }

    /** Adds the values of a row that are sent; returns the ordinal after the row. */
    private int add(Leaf leaf, int row, BitSet sent) {
        Rows rows = leaf.rows();
        Shape shape = rows.shape(row);
        int first = leaf.firstOrdinal(row);
        enter(leaf.series(), sentColumns(shape, sent, first));
        chunk.row(seriesIndex, rows.time(row), shapeIndex, chunk.stamp(rows.stamp(row)));
        for (int column = 0; column < shape.size(); column++) {
            if (sent.get(first + column)) {
                long bits = rows.bits(row, column);
                if (shape.type(column) == FieldType.STRING) {
                    byte[] text = rows.text(bits);
                    bits = chunk.text(text);
                    chunkBytes += text.length;
                }
                chunk.value(bits);
            }
        }
        chunkBytes += ROW_BYTES + VALUE_BYTES * chunkShape.size();
        chunkValues += chunkShape.size();
        return first + shape.size();
    }

    private Shape sentColumns(Shape shape, BitSet sent, int first) {
        for (int column = 0; column < shape.size(); column++) {
            if (!sent.get(first + column)) {
                BitSet some = sent.get(first, first + shape.size());
                return shapes.computeIfAbsent(
                        some.stream().mapToObj(shape::column).toList(), Shape::new);
            }
        }
        return shape;
    }

    private void enter(SeriesKey series, Shape shape) {
        if (!series.equals(chunkSeries)) {
            chunkSeries = series;
            seriesIndex = chunk.series(series);
            chunkBytes += series.bytes().length;
        }
        if (shape != chunkShape) {
            chunkShape = shape;
            shapeIndex = chunk.shape(shape);
        }
    }

    private void flush() throws IOException {
        if (chunkValues == 0) {
            return;
        }
        meter.checkCancelled();
        byte[] bytes = RowsCodec.encode(chunk.build());
        throttle.beforeSending(bytes.length);
        if (session == null) {
            session = successor.push();
            meter.enter(HopPhase.STREAMING);
        }
        session.send(bytes);
        meter.rowsSent(chunkPoints, chunkValues, bytes.length);
        chunk = Rows.builder();
        chunkSeries = null;
        chunkShape = null;
        chunkBytes = 0;
        chunkPoints = 0;
        chunkValues = 0;
    }

    /** Sends what is left; returns once all of it is on the successor's disk. */
    void finish() throws IOException {
        flush();
        if (session != null) {
            session.finish();
        }
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
    }
}
