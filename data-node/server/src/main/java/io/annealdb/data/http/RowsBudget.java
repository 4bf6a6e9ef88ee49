package io.annealdb.data.http;

import io.annealdb.points.line.ParsedLines;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Bounds the bodies that are parsed at once, and the heap of rows that are parsed and not yet
 * stored. Beyond it a body waits, counted by the {@link BodyBudget}. How large rows are is known
 * only afterwards, so each parse under way may exceed the bound. Any thread may use it.
 */
final class RowsBudget {
    /** Bodies up to this size never wait for room: in all threads together they take little. */
    private static final int SMALL_BODY_BYTES = 4 << 10;

    /** On their way to the owners rows are split, stamped and encoded. */
    private static final int COPIES = 2;

    /** The batches that agents send are one piece, however many cores share the heap. */
    private static final long PIECE_BYTES = 24 << 20;

    private final long bytesMax;
    private final long pieceBytes;
    private final Semaphore parses;

    /** Of those that wait for room, so many pass when there is some. */
    private final Semaphore largeParses;

    private long taken; // guarded by this

    /** Rows that count until this is closed. */
    final class Held implements AutoCloseable {
        private final ParsedLines lines;
        private final long bytes;

        private Held(ParsedLines lines, long bytes) {
            this.lines = lines;
            this.bytes = bytes;
        }

        ParsedLines lines() {
            return lines;
        }

        @Override
        public void close() {
            if (bytes > 0) {
                add(-bytes);
            }
        }
    }

    RowsBudget(int parsesMax, long bytesMax) {
        this.bytesMax = bytesMax;
        this.parses = new Semaphore(parsesMax);
        this.pieceBytes = Math.max(bytesMax / parsesMax, Math.min(PIECE_BYTES, bytesMax / 2));
        this.largeParses = new Semaphore((int) Math.min(parsesMax, bytesMax / pieceBytes), true);
    }

    /** Heap for one piece of line protocol, so that all at once take no more than the bound. */
    long pieceBytes() {
        return pieceBytes;
    }

    /** Waits until there is room, and parses. */
    Held parse(int bodyBytes, Supplier<ParsedLines> parser) {
        if (bodyBytes <= SMALL_BODY_BYTES) {
            return new Held(parsed(parser), 0);
        }
        largeParses.acquireUninterruptibly();
        try {
            awaitRoom();
            ParsedLines lines = parsed(parser);
            long bytes = COPIES * lines.rows().heapBytes();
            add(bytes);
            return new Held(lines, bytes);
        } finally {
            largeParses.release();
        }
    }

    private ParsedLines parsed(Supplier<ParsedLines> parser) {
        parses.acquireUninterruptibly();
        try {
            return parser.get();
        } finally {
            parses.release();
        }
    }

    private synchronized void awaitRoom() {
        try {
            while (taken >= bytesMax) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "this node stops; write through another one");
        }
    }

    private synchronized void add(long bytes) {
        taken += bytes;
        if (bytes < 0) {
            notifyAll();
        }
    }
}
