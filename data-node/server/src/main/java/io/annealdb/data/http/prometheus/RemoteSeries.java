package io.annealdb.data.http.prometheus;

import com.google.protobuf.WireFormat;
import io.annealdb.data.http.answer.DocumentBytes;
import io.annealdb.points.FieldType;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.ReadResponse;
import io.annealdb.proto.prometheus.SelectedSeries;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gathers the answers to the selections of a request as the bytes of a {@link ReadResponse}: its
 * objects would take an allocation a sample, and all of them would have to fit into the heap. For
 * one thread.
 */
public final class RemoteSeries {
    private static final long NS_PER_MS = 1_000_000;

    /** Of a length that is filled in later: a varint may have more bytes than it needs. */
    private static final int LENGTH_BYTES = 5;

    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    private static final int BLOCK_ROWS = 1_024;

    /** A block takes heap for as many rows as are asked for, and most series may be short. */
    private static final int FIRST_BLOCK_ROWS = 32;

    private static final int SAMPLE_BYTES_MAX = 32;

    private final long bytesMax;
    private final DocumentBytes bytes;
    private final ByteBuffer scratch =
            ByteBuffer.allocate(SAMPLE_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN);

    // Of the series that is added: its samples, and the time and the offset of the last.
    private long count;
    private long lastTime;
    private int lastOffset;

    /**
     * @param bytesMax of the response before it is packed, about
     */
    public RemoteSeries(long bytesMax, DocumentBytes bytes) {
        this.bytesMax = bytesMax;
        this.bytes = bytes;
    }

    /**
     * Adds what the next selection answers. Values that are no numbers are left out; of several in
     * one ms the last counts.
     *
     * @return how many there are
     * @throws MessageTooLargeException if there is more than a response may hold
     */
    public long add(Iterator<ResultSeries> answer) {
        long samples = 0;
        int selected = beginMessage(ReadResponse.RESULTS_FIELD_NUMBER);
        while (answer.hasNext()) {
            int before = bytes.size();
            int series = beginMessage(SelectedSeries.SERIES_FIELD_NUMBER);
            ResultSeries next = answer.next();
            addLabels(next);
            long own = addSamples(next.rows());
            if (own > 0) {
                endMessage(series);
            } else {
                bytes.truncate(before);
            }
            samples += own;
        }
        endMessage(selected);
        return samples;
    }

    private void addLabels(ResultSeries series) {
        Map<String, String> labels = new TreeMap<>(series.tags());
        labels.putIfAbsent(RemoteWrite.METRIC, series.name());
        labels.replace(RemoteWrite.METRIC, "", series.name());
        labels.forEach(
                (name, value) -> {
                    if (!value.isEmpty()) {
                        byte[] label =
                                Label.newBuilder()
                                        .setName(name)
                                        .setValue(value)
                                        .build()
                                        .toByteArray();
                        scratch.clear().put((byte) FastSeries.LABEL);
                        putVarint(label.length);
                        bytes.put(scratch.array(), scratch.position());
                        bytes.put(label);
                    }
                });
    }

    private long addSamples(Iterator<Object[]> rows) {
        count = 0;
        while (rows.hasNext()) {
            if (rows instanceof StoredRows stored) {
                addSamples(stored.nextBlock((int) Math.min(BLOCK_ROWS, FIRST_BLOCK_ROWS + count)));
            } else {
                Object[] row = rows.next();
                if (row[1] instanceof Number value) {
                    addSample((Long) row[0], value.doubleValue());
                }
            }
        }
        return count;
    }

    private void addSamples(RowBlock block) {
        for (int i = 0; i < block.size(); i++) {
            StoredRun run = block.runs()[i];
            StoredColumns columns = run.columns();
            if (columns.tags()[0] != null
                    || columns.places()[0] < 0
                    || !columns.types()[0].numeric()) {
                continue;
            }
            int row = block.places()[i];
            int index = row * run.width() + columns.places()[0];
            if (run.present() == null || run.present()[index]) {
                long bits = run.bits()[index];
                addSample(
                        run.times()[row],
                        columns.types()[0] == FieldType.FLOAT
                                ? Double.longBitsToDouble(bits)
                                : bits);
            }
        }
    }

    private void addSample(long ns, double value) {
        if (!Double.isFinite(value)) {
            return;
        }
        long time = Math.floorDiv(ns, NS_PER_MS);
        if (count > 0 && time == lastTime) {
            bytes.truncate(lastOffset);
        } else {
            count++;
        }
        lastOffset = bytes.size();
        lastTime = time;
        putSample(value, time);
    }

    private void putSample(double value, long time) {
        scratch.clear().put((byte) FastSeries.SAMPLE).put((byte) 0);
        int content = scratch.position();
        scratch.put((byte) FastSeries.VALUE).putDouble(value).put((byte) FastSeries.TIME);
        putVarint(time);
        scratch.put(content - 1, (byte) (scratch.position() - content));
        bytes.put(scratch.array(), scratch.position());
        if (bytes.size() > bytesMax) {
            throw new MessageTooLargeException();
        }
    }

    /** Returns where its content begins. */
    private int beginMessage(int field) {
        bytes.put(WireCursor.tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED));
        for (int at = 0; at < LENGTH_BYTES; at++) {
            bytes.put(0);
        }
        return bytes.size();
    }

    private void endMessage(int content) {
        int length = bytes.size() - content;
        for (int at = 0; at < LENGTH_BYTES; at++) {
            int more = at < LENGTH_BYTES - 1 ? VARINT_MORE : 0;
            bytes.set(
                    content - LENGTH_BYTES + at,
                    length >>> VARINT_BITS * at & VARINT_MORE - 1 | more);
        }
    }

    private void putVarint(long value) {
        long rest = value;
        for (; rest >>> VARINT_BITS != 0; rest >>>= VARINT_BITS) {
            scratch.put((byte) (rest | VARINT_MORE));
        }
        scratch.put((byte) rest);
    }

    /** Writes the response, packed. */
    public void packTo(OutputStream out) throws IOException {
        SnappyBlock.pack(bytes, out);
    }
}
