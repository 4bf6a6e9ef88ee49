package io.annealdb.points.line;

import java.util.Iterator;

/**
 * InfluxDB's line protocol: {@code measurement[,tag=value…] field=value[,field=value…]
 * [timestamp]}, a point a line. What is taken and what is refused, and in which words, is as in
 * InfluxDB 1.8. Byte order marks before a line, and carriage returns after it, are no part of it:
 * files saved on Windows are read as if they were saved elsewhere.
 */
public final class LineProtocol {
    private LineProtocol() {}

    /**
     * Reads a body. A bad line costs that line alone.
     *
     * @param length how many bytes of the array are the body; fastest if some more follow, whatever
     *     they hold
     * @param nowNanos the time of lines without one, cut down to the precision
     */
    public static ParsedLines parse(byte[] body, int length, Precision precision, long nowNanos) {
        return parse(body, length, precision, nowNanos, new KnownSeries(0));
    }

    /** As above, and faster where earlier bodies told the same series. */
    public static ParsedLines parse(
            byte[] body, int length, Precision precision, long nowNanos, KnownSeries known) {
        return new LinePieces(body, length, precision, nowNanos, known, Long.MAX_VALUE).next();
    }

    /**
     * The same piece by piece, for a body that may be large: its rows can take fifteen times its
     * size. Each is read when it is asked for; there is one at least.
     *
     * @param pieceBytes of heap, what the reading of one may take, about
     */
    public static Iterator<ParsedLines> parseInPieces(
            byte[] body,
            int length,
            Precision precision,
            long nowNanos,
            KnownSeries known,
            long pieceBytes) {
        return new LinePieces(body, length, precision, nowNanos, known, pieceBytes);
    }
}
