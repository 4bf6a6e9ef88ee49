package io.annealdb.storage.log;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.codec.Runs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Rows in a shard's log, their series by {@link SeriesNames}; docs/format/log.md has the bytes.
 *
 * <p>A record that is forced forces all before it in its segment, so whatever was acknowledged
 * finds the keys that it needs.
 */
public final class RowsRecord {
    static final int NAMED = 2;

    private RowsRecord() {}

    /**
     * A record, ready to be appended.
     *
     * @param names of the batch's series
     * @param first that of the segment
     */
    public static byte[] of(Rows rows, long[] names, long first) {
        byte[] payload = RowsCodec.encode(rows, out -> writeSeries(out, rows, names, first));
        return RecordFile.record(NAMED, payload);
    }

    private static void writeSeries(ByteWriter out, Rows rows, long[] names, long first) {
        long[] inSegment = new long[names.length];
        for (int series = 0; series < names.length; series++) {
            inSegment[series] = names[series] - first;
        }
        out.writeUnsigned(names.length);
        Runs.write(out, inSegment, names.length);
        for (int series = 0; series < names.length; series++) {
            if (SeriesNames.tellsKey(names[series])) {
                out.writeBlock(rows.seriesAt(series).bytes());
            }
        }
    }

    /** Reads the records of one segment, for one who wants their rows alone. */
    public static Reader<SeriesKey> reader() {
        return new Reader<>(ByteReader::readSeries, key -> key);
    }

    /**
     * Reads the records of one segment, in order.
     *
     * @param <S> what the caller has for a series
     */
    public static final class Reader<S> {
        private static final int PAGE = 1 << 8;

        private final Function<ByteReader, S> seriesOf;
        private final Function<S, SeriesKey> keyOf;

        /** By their numbers, which mostly follow one another. */
        private final Map<Long, List<S>> pages = new HashMap<>();

        private final List<S> named = new ArrayList<>();
        private long pageNumber = -1;
        private List<S> page;

        /**
         * @param seriesOf reads a key; asked for the first record of a series, not for each
         */
        public Reader(Function<ByteReader, S> seriesOf, Function<S, SeriesKey> keyOf) {
            this.seriesOf = seriesOf;
            this.keyOf = keyOf;
        }

        /**
         * @throws MalformedException if the payload is no batch, or names a series whose key was in
         *     bad records alone
         */
        public Rows read(int kind, byte[] payload) {
            if (kind != NAMED) {
                throw new MalformedException("unknown kind of record " + kind);
            }
            return RowsCodec.decode(payload, 0, payload.length, this::readSeries);
        }

        /** The series of the batch that was read last, in its order; until the next is read. */
        public List<S> series() {
            return named;
        }

        private SeriesKey[] readSeries(ByteReader in) {
            long most = Math.min(RowsCodec.ROWS_MAX, 8L * in.remaining());
            long[] names = new long[in.readCount(most, "series")];
            Runs.read(in, names, names.length);
            SeriesKey[] keys = new SeriesKey[names.length];
            named.clear();
            for (int i = 0; i < keys.length; i++) {
                S series = series(names[i], in);
                named.add(series);
                keys[i] = keyOf.apply(series);
            }
            return keys;
        }

        private S series(long name, ByteReader in) {
            if (name < 0) {
                throw new MalformedException("a series with the name " + name);
            }
            long number = SeriesNames.number(name);
            if (number / PAGE != pageNumber) {
                pageNumber = number / PAGE;
                page =
                        pages.computeIfAbsent(
                                pageNumber,
                                first -> new ArrayList<>(Collections.nCopies(PAGE, null)));
            }
            int at = (int) (number % PAGE);
            S series = page.get(at);
            if (SeriesNames.tellsKey(name)
                    && (series == null || !in.skipSeries(keyOf.apply(series)))) {
                series = seriesOf.apply(in);
                page.set(at, series);
            }
            if (series == null) {
                throw new MalformedException("the key of a series was in bad records");
            }
            return series;
        }
    }
}
