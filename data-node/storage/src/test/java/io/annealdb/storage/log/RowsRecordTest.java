package io.annealdb.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowsRecordTest {
    private final SeriesNames inLog = new SeriesNames();
    private final Map<SeriesKey, Long> names = new HashMap<>();
    private final List<byte[]> payloads = new ArrayList<>();

    /** One row each, of hosts with these numbers. */
    private void append(int... hosts) {
        Rows.Builder batch = Rows.builder();
        for (int host : hosts) {
            batch.add(key(host), host, Stamp.NONE, Map.of("f", new FieldValue.IntegerValue(host)));
        }
        Rows rows = batch.build();
        long[] named = new long[rows.seriesCount()];
        for (int i = 0; i < named.length; i++) {
            named[i] = names.computeIfAbsent(rows.seriesAt(i), key -> inLog.take());
            names.put(rows.seriesAt(i), SeriesNames.after(named[i]));
        }
        byte[] record = RowsRecord.of(rows, named, inLog.first());
        payloads.add(Arrays.copyOfRange(record, RecordFile.RECORD_HEAD_BYTES, record.length));
    }

    private static SeriesKey key(int host) {
        return SeriesKey.ofCanonical("cpu,host=a_host_with_a_long_name_" + host);
    }

    private static List<SeriesKey> read(RowsRecord.Reader<SeriesKey> reader, byte[] payload) {
        Rows rows = reader.read(RowsRecord.NAMED, payload);
        List<SeriesKey> series = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            assertThat(rows.series(row)).isEqualTo(key((int) rows.time(row)));
            series.add(rows.series(row));
        }
        return series;
    }

    @Test
    void keysStandInTheFirstTwoRecordsAlone() {
        append(1, 2, 3);
        append(1, 2, 3);
        append(1, 2, 3);
        assertThat(payloads.get(1)).hasSameSizeAs(payloads.get(0));
        assertThat(payloads.get(2)).hasSizeLessThan(payloads.get(0).length - 3 * 30);
    }

    @Test
    void oneBadRecordTakesTheRowsOfNoOther() {
        append(1, 2, 3);
        append(3, 4);
        append(4, 1, 2);
        append(1, 2, 3, 4);
        append(4, 3, 2, 1);
        for (int bad = 0; bad < payloads.size(); bad++) {
            RowsRecord.Reader<SeriesKey> reader = RowsRecord.reader();
            for (int i = 0; i < payloads.size(); i++) {
                if (i != bad) {
                    assertThat(read(reader, payloads.get(i))).isNotEmpty();
                }
            }
        }
    }

    @Test
    void aSeriesWhoseKeyIsGoneIsNeverTakenForAnother() {
        append(1, 2);
        append(1, 2);
        append(3);
        append(2, 3);
        RowsRecord.Reader<SeriesKey> reader = RowsRecord.reader();
        read(reader, payloads.get(2));
        assertThatThrownBy(() -> read(reader, payloads.get(3)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("key of a series");
    }

    /** A record made while the segment changed is made again: its names are of the one before. */
    @Test
    void aNewSegmentKnowsNoNames() {
        append(1);
        append(1);
        inLog.beginSegment();
        assertThat(names.get(key(1))).isLessThan(inLog.first());
        assertThat(inLog.take()).isGreaterThan(inLog.first());
    }
}
