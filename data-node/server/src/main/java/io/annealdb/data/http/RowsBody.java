package io.annealdb.data.http;

import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.line.KnownSeries;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.LineWriter;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.points.line.Precision;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads bodies of rows as nodes write them, of clients that have columns: neither side makes text
 * of them. They mean what the same points mean as line protocol: one line of each series and of
 * each shape is tried, and unless all are taken as they are, every row is read as a line.
 */
final class RowsBody {
    /** Of one body: its rows take some 30 MB with them. */
    private static final int VALUES_MAX = 1 << 20;

    private static final long TIME_MIN = Long.MIN_VALUE + 2;
    private static final long TIME_MAX = Long.MAX_VALUE - 1;
    private static final long INFINITE = 0x7FFL << 52;
    private static final Pattern UNWRITABLE = Pattern.compile("^#|\n|\\\\\\z");

    private final int bytesMax;
    private final KnownSeries known;

    /**
     * @param bytesMax of one body, unpacked
     */
    RowsBody(int bytesMax, KnownSeries known) {
        this.bytesMax = bytesMax;
        this.known = known;
    }

    ParsedLines points(byte[] body, int length, long now) {
        Rows rows;
        try {
            rows = RowsCodec.decode(body, 0, length, bytesMax, VALUES_MAX);
        } catch (MalformedException e) {
            throw new Refusal(400, "the body holds no rows: " + e.getMessage());
        }
        return areLines(rows, now) && haveValues(rows)
                ? new ParsedLines(rows.stamped(Stamp.NONE), List.of(), List.of())
                : parsed(rows, now);
    }

    private boolean areLines(Rows rows, long now) {
        Rows.Builder tried = Rows.builder();
        for (int row : samples(rows)) {
            if (LineWriter.canWrite(rows.series(row))) {
                tried.add(rows, row);
            } else {
                tried.add(
                        writable(rows.series(row)), rows.time(row), Stamp.NONE, fields(rows, row));
            }
        }
        Rows samples = tried.build();
        ParsedLines lines = parsed(samples, now);
        Rows read = lines.rows();
        boolean same =
                lines.errors().isEmpty()
                        && lines.refused().isEmpty()
                        && read.size() == samples.size();
        for (int i = 0; same && i < samples.size(); i++) {
            same =
                    read.series(i).equals(samples.series(i))
                            && read.shape(i).equals(samples.shape(i));
        }
        return same;
    }

    /**
     * Stands in for a key that can be stored but begins no line, so that a restore brings it back
     * and all else about it is checked. One that no names make stays as it is, and fails.
     */
    private static SeriesKey writable(SeriesKey key) {
        boolean wellFormed =
                !key.measurement().isEmpty()
                        && SeriesKey.of(key.measurement(), key.tags()).equals(key);
        return wellFormed
                ? SeriesKey.ofCanonical(UNWRITABLE.matcher(key.toString()).replaceAll("_"))
                : key;
    }

    private static Map<String, FieldValue> fields(Rows rows, int row) {
        Map<String, FieldValue> fields = new HashMap<>();
        for (int column = 0; column < rows.shape(row).size(); column++) {
            fields.put(rows.shape(row).name(column), rows.value(row, column));
        }
        return fields;
    }

    /** Rows that show each series and each shape. */
    private static int[] samples(Rows rows) {
        boolean[] series = new boolean[rows.seriesCount()];
        boolean[] shapes = new boolean[rows.shapeCount()];
        return IntStream.range(0, rows.size())
                .filter(row -> {
                    int itsSeries = rows.seriesIndex(row);
                    int itsShape = rows.shapeIndex(row);
                    boolean shown = series[itsSeries] && shapes[itsShape];
                    series[itsSeries] = true;
                    shapes[itsShape] = true;
                    return !shown;
                })
                .toArray();
    }

    private ParsedLines parsed(Rows rows, long now) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (int row = 0; row < rows.size(); row++) {
            LineWriter.write(rows, row, lines);
            lines.write('\n');
        }
        byte[] body = lines.toByteArray();
        return LineProtocol.parse(body, body.length, Precision.NANOSECOND, now, known);
    }

    /** Whether lines can say all times and numbers. */
    private static boolean haveValues(Rows rows) {
        int[][] floats =
                IntStream.range(0, rows.shapeCount())
                        .mapToObj(shape -> floats(rows.shapeAt(shape)))
                        .toArray(int[][]::new);
        boolean good = true;
        for (int row = 0; row < rows.size(); row++) {
            good &= rows.time(row) >= TIME_MIN && rows.time(row) <= TIME_MAX;
            for (int column : floats[rows.shapeIndex(row)]) {
                good &= (rows.bits(row, column) & INFINITE) != INFINITE;
            }
        }
        return good;
    }

    private static int[] floats(Shape shape) {
        return IntStream.range(0, shape.size())
                .filter(column -> shape.type(column) == FieldType.FLOAT)
                .toArray();
    }
}
