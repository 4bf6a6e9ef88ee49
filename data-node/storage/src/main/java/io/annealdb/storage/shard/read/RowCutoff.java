package io.annealdb.storage.shard.read;

import com.google.common.primitives.ImmutableLongArray;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Finds where the rows of a group's series reach their limit together. It counts them in pieces: a
 * series' first rows one by one, later ones an eighth more at a time. So the cutoff lies at most an
 * eighth too far, and a large limit takes little heap. For one thread.
 */
final class RowCutoff {
    /** A piece has this part of the rows that its series has before it. */
    private static final int PIECE_SHARE = 8;

    private static final int PIECE_BYTES = 40;

    /** With the spare room of an array that grows. */
    private static final int TIE_BYTES = 2 * Long.BYTES;

    /**
     * Rows of a series that follow one another.
     *
     * @param distance of the last of them: its time, complemented where the scan descends
     */
    record Piece(RankedSeries series, long distance, long rows) implements Comparable<Piece> {
        @Override
        public int compareTo(Piece other) {
            return distance != other.distance
                    ? Long.compare(distance, other.distance)
                    : series.compareAtOneTime(other.series);
        }
    }

    private final long limit;
    private final boolean keepsTies;
    private final RankingHeap heap;

    /** The first pieces so far; the last of them is at the head. */
    private final PriorityQueue<Piece> kept = new PriorityQueue<>(Comparator.reverseOrder());

    private long rows;

    /** Series that were left out, though they may have a row as far as the last piece. */
    private ImmutableLongArray.Builder ties; // null before the first

    private long tieDistance;
    private int tieCount;

    /**
     * @param keepsTies whether the order leaves open which rows of one time are the first
     */
    RowCutoff(long limit, boolean keepsTies, RankingHeap heap) {
        this.limit = limit;
        this.keepsTies = keepsTies;
        this.heap = heap;
    }

    /** The rows of the piece that follows so many of a series, at most. */
    static long pieceRows(long before) {
        return Math.max(1, before / PIECE_SHARE);
    }

    /** No row is needed that is farther; empty until the limit is reached. */
    OptionalLong distance() {
        return rows < limit ? OptionalLong.empty() : OptionalLong.of(kept.peek().distance);
    }

    /** How many series were left out at the distance of the last piece, about. */
    int ties() {
        return ties != null && tieDistance == kept.peek().distance ? tieCount : 0;
    }

    /** False if no later row of its series is needed; a tie is noted. */
    boolean admits(Piece piece) {
        if (rows < limit || piece.compareTo(kept.peek()) < 0) {
            return true;
        }
        noteIfTied(piece);
        return false;
    }

    /** Counts a piece that it {@link #admits}. */
    void add(Piece piece) {
        kept.add(piece);
        rows += piece.rows;
        heap.take(PIECE_BYTES + piece.series.count(piece.rows));
        while (rows - kept.peek().rows >= limit) {
            Piece last = kept.poll();
            rows -= last.rows;
            heap.take(last.series.count(-last.rows) - PIECE_BYTES);
            noteIfTied(last);
        }
    }

    private void noteIfTied(Piece piece) {
        if (!keepsTies || piece.distance != kept.peek().distance) {
            return;
        }
        if (ties == null || tieDistance != piece.distance) {
            heap.take((long) -TIE_BYTES * tieCount);
            ties = ImmutableLongArray.builder();
            tieDistance = piece.distance;
            tieCount = 0;
        }
        ties.add(piece.series.entry());
        tieCount++;
        heap.take(TIE_BYTES);
    }

    /** Adds the series that have needed rows. */
    void addTo(NeededRows.Builder needed) {
        for (Piece piece : kept) {
            // The piece that follows those of a series ends after the cutoff, or with it.
            long counted = piece.series.rows();
            long most = counted + pieceRows(counted) - (keepsTies ? 0 : 1);
            needed.add(piece.series.entry(), Math.min(most, limit));
        }
        if (ties() > 0) {
            ties.build().forEach(series -> needed.add(series, 1));
        }
    }
}
