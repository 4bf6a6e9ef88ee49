package io.annealdb.points.line;

import io.annealdb.points.SavedText;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The lines of a body, as many at a time as take so much heap. For one thread. */
final class LinePieces implements Iterator<ParsedLines> {
    /** Heap of a short line at most: it is of a new series, or bad. */
    private static final int LINE_BYTES = 300;

    /** Heap for a byte of a long line at most: its values are short, and arrays double. */
    private static final int EXPANSION = 6;

    private final Precision precision;
    private final long nowNanos;
    private final KnownSeries known;
    private final int linesMax;
    private final int bytesMax;
    private byte[] body; // null after the last piece: it must not stay while that is stored
    private int length;
    private int offset;

    LinePieces(
            byte[] body,
            int length,
            Precision precision,
            long nowNanos,
            KnownSeries known,
            long pieceBytes) {
        this.body = body;
        this.length = length;
        this.precision = precision;
        this.nowNanos = nowNanos;
        this.known = known;
        this.linesMax = positiveInt(pieceBytes / LINE_BYTES);
        this.bytesMax = positiveInt(pieceBytes / EXPANSION);
    }

    private static int positiveInt(long number) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, number));
    }

    @Override
    public boolean hasNext() {
        return body != null;
    }

    @Override
    public ParsedLines next() {
        if (body == null) {
            throw new NoSuchElementException("no more lines");
        }
        if (offset == 0 && SavedText.isUtf16(body, length)) {
            toUtf8();
        }
        int bytes = Math.min(bytesMax, length - offset);
        LineParser parser = new LineParser(body, length, bytes, precision, nowNanos, known);
        offset = parser.read(offset, offset + bytes, linesMax);
        if (offset >= length) {
            body = null;
        }
        return parser.lines();
    }

    private void toUtf8() {
        try {
            body = SavedText.decode(body, length).getBytes(StandardCharsets.UTF_8);
            length = body.length;
        } catch (CharacterCodingException e) {
            // Its lines are refused.
        }
    }
}
