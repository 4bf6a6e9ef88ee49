package io.annealdb.data.http.prometheus;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.annealdb.data.http.answer.DocumentBytes;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.proto.prometheus.ReadResponse;
import io.annealdb.proto.prometheus.SelectedSeries;
import io.annealdb.query.RunSink;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Gathers the answers to the selections of a request as the bytes of a {@link ReadResponse}: its
 * objects would take an allocation a sample, and all of them would have to fit into the heap. For
 * one thread.
 */
public final class RemoteSeries implements RunSink {
    private static final long NS_PER_MS = 1_000_000;

    /** Of a length that is filled in later: a varint may have more bytes than it needs. */
    private static final int LENGTH_BYTES = 5;

    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    /** With a time of one byte. */
    private static final int SAMPLE_BYTES_MIN = 5 + Double.BYTES;

    private final long bytesMax;
    private final DocumentBytes bytes;
    private final KeyLabels labels = new KeyLabels();
    private final ByteWriter samples = new ByteWriter(256); // of the run at hand

    // The offsets at which the contents of the open messages begin.
    private int selectionOffset;
    private int seriesOffset;

    private long count; // of the selection's samples
    private SeriesKey series; // null before the first sample of a selection

    // The last sample of the series. It is not written yet: another of its ms may follow.
    private long lastTime;
    private double lastValue;

    /**
     * @param bytesMax of the response before it is packed, about
     */
    public RemoteSeries(long bytesMax, DocumentBytes bytes) {
        this.bytesMax = bytesMax;
        this.bytes = bytes;
    }

    /** Begins the answer to the next selection. */
    public void beginSelection() {
        selectionOffset = beginMessage(ReadResponse.RESULTS_FIELD_NUMBER);
        count = 0;
    }

    /**
     * Adds the values of a run's first column. Those that are no finite numbers are left out; of
     * several in one ms the last counts.
     *
     * @throws MessageTooLargeException if there is more than a response may hold
     */
    @Override
    public void add(SeriesColumns run) {
        Column column = run.columns()[0];
        if (column.type() == null || !column.type().numeric()) {
            return;
        }
        boolean floats = column.type() == FieldType.FLOAT;
        boolean begun = run.series().equals(series);
        for (int row = 0; row < run.size(); row++) {
            long bits = column.bits()[row];
            double value = floats ? Double.longBitsToDouble(bits) : bits;
            if (!column.has(row) || !Double.isFinite(value)) {
                continue;
            }
            long time = Math.floorDiv(run.times()[row], NS_PER_MS);
            if (!begun) {
                beginSeries(run.series());
                begun = true;
            } else if (time != lastTime) {
                putLastSample();
            }
            lastTime = time;
            lastValue = value;
        }
        flushSamples();
    }

    /**
     * @throws MessageTooLargeException if a response may not hold a sample for each
     */
    @Override
    public void expect(long rows) {
        if (bytes.size() + rows * SAMPLE_BYTES_MIN > bytesMax) {
            throw new MessageTooLargeException();
        }
    }

    /** Returns how many samples it has. */
    public long endSelection() {
        endSeries();
        endMessage(selectionOffset);
        return count;
    }

    private void beginSeries(SeriesKey next) {
        endSeries();
        series = next;
        seriesOffset = beginMessage(SelectedSeries.SERIES_FIELD_NUMBER);
        ByteWriter text = labels.of(next);
        bytes.put(text.array(), text.size());
    }

    private void endSeries() {
        if (series != null) {
            putLastSample();
            flushSamples();
            endMessage(seriesOffset);
            series = null;
        }
    }

    private void putLastSample() {
        samples.writeByte(FastSeries.SAMPLE);
        samples.writeByte(2 + Double.BYTES + CodedOutputStream.computeInt64SizeNoTag(lastTime));
        samples.writeByte(FastSeries.VALUE);
        samples.writeLong(Double.doubleToRawLongBits(lastValue));
        samples.writeByte(FastSeries.TIME);
        samples.writeUnsigned(lastTime);
        count++;
    }

    private void flushSamples() {
        bytes.put(samples.array(), samples.size());
        samples.clear();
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

    /** Writes the response, packed. */
    public void packTo(OutputStream out) throws IOException {
        SnappyBlock.pack(bytes, out);
    }
}
