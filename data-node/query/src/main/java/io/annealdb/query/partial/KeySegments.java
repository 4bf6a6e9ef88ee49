package io.annealdb.query.partial;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.List;

/** The keys of a {@link KeyBag} that are on a statement's disk. For one thread. */
final class KeySegments {
    /** Longs that are read from disk at once; even, for pairs. */
    private static final int PIECE = 1 << 14;

    /**
     * Longs on disk.
     *
     * @param counted whether they are pairs of a key and its count
     * @param least of the keys, as the next
     */
    private record Segment(long at, int length, boolean counted, long least, long greatest) {}

    private final Spill spill;
    private final List<Segment> segments = new ArrayList<>();

    KeySegments(Spill spill) {
        this.spill = spill;
    }

    Spill spill() {
        return spill;
    }

    /** Takes in those of the same statement. */
    void addAll(KeySegments others) {
        segments.addAll(others.segments);
    }

    /** Writes keys, and reorders them: a sample of them comes first. */
    void addListed(long[] keys, int length) {
        for (int index = 0; index < length / Bracket.SAMPLE_STEP; index++) {
            long sampled = keys[index * Bracket.SAMPLE_STEP];
            keys[index * Bracket.SAMPLE_STEP] = keys[index];
            keys[index] = sampled;
        }
        write(keys, length, false);
    }

    /** Writes pairs of a key and its count. */
    void addCounted(long[] pairs) {
        write(pairs, pairs.length, true);
    }

    private void write(long[] longs, int length, boolean pairs) {
        long least = Long.MAX_VALUE;
        long greatest = Long.MIN_VALUE;
        for (int index = 0; index < length; index += pairs ? 2 : 1) {
            least = Math.min(least, longs[index]);
            greatest = Math.max(greatest, longs[index]);
        }
        segments.add(new Segment(spill.append(longs, length), length, pairs, least, greatest));
    }

    boolean hasCounted() {
        return Iterables.any(segments, Segment::counted);
    }

    long bytes() {
        return Long.BYTES * Each.sum(segments, Segment::length);
    }

    /** As {@link RankSearch.Source#forBounds}; nothing is read. */
    void forBounds(RankSearch.Sink sink) {
        segments.forEach(segment -> sink.listed(new long[] {segment.least, segment.greatest}, 2));
    }

    /**
     * Reads a sample; no keys are counted.
     *
     * @return the offset after it
     */
    int sample(long[] into, int offset) {
        int next = offset;
        for (Segment segment : segments) {
            long[] first = new long[segment.length / Bracket.SAMPLE_STEP];
            spill.read(segment.at, first, first.length);
            System.arraycopy(first, 0, into, next, first.length);
            next += first.length;
        }
        return next;
    }

    void forEach(RankSearch.Sink sink) {
        long[] piece = {};
        for (Segment segment : segments) {
            if (piece.length < Math.min(PIECE, segment.length)) {
                piece = new long[Math.min(PIECE, 2 * segment.length)];
            }
            for (int from = 0; from < segment.length; from += PIECE) {
                int length = Math.min(PIECE, segment.length - from);
                spill.read(segment.at + (long) from * Long.BYTES, piece, length);
                if (segment.counted) {
                    sink.counted(piece, length);
                } else {
                    sink.listed(piece, length);
                }
            }
        }
    }

    /** Writes how many there are, and where. */
    void save(ByteWriter out) {
        out.writeUnsigned(segments.size());
        for (Segment segment : segments) {
            out.writeUnsigned(segment.at);
            out.writeUnsigned(segment.length);
            out.writeByte(segment.counted ? 1 : 0);
            out.writeLong(segment.least);
            out.writeLong(segment.greatest);
        }
    }

    /**
     * @param count the first number that {@link #save} writes, read by the caller
     */
    static KeySegments load(int count, ByteReader in, Spill from) {
        KeySegments loaded = new KeySegments(from);
        for (int left = count; left > 0; left--) {
            long at = in.readUnsigned();
            int length = in.readCount(Integer.MAX_VALUE, "values");
            boolean counted = in.readByte() == 1;
            loaded.segments.add(new Segment(at, length, counted, in.readLong(), in.readLong()));
        }
        return loaded;
    }
}
