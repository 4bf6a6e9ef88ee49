package io.annealdb.query.partial;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/**
 * A {@link DistinctValue} of a string, which may be a part of an array. One object stands for one
 * string after another, so whoever is given it does not keep it.
 *
 * <pre>
 *   packed, of one row:  2 × length │ bytes │ time
 *   of several:          2 × length + 1 │ bytes │ first time │ last time │ count
 * </pre>
 */
final class TextEntry {
    /** So much more it takes in a message than packed, at most. */
    static final int SENT_BYTES_MORE = 18;

    private static final Hasher64 HASHER = Hashing.xxh3_64();

    private byte[] array;
    private int from;
    private int to;
    private long count;
    private long first;
    private long last;

    /**
     * @param text not to be changed afterwards
     */
    TextEntry of(byte[] text, long rows, long firstTime, long lastTime) {
        array = text;
        from = 0;
        to = text.length;
        count = rows;
        first = firstTime;
        last = lastTime;
        return this;
    }

    TextEntry of(DistinctValue value) {
        return of(value.text(), value.count(), value.first(), value.last());
    }

    int length() {
        return to - from;
    }

    long count() {
        return count;
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    long hash() {
        return HASHER.hashBytesToLong(array, from, length());
    }

    boolean is(byte[] text) {
        return Arrays.equals(array, from, to, text, 0, text.length);
    }

    /** The string as an array that may be kept. */
    byte[] text() {
        return length() == array.length ? array : Arrays.copyOfRange(array, from, to);
    }

    void pack(ByteWriter out) {
        out.writeUnsigned(2L * length() + (count > 1 ? 1 : 0));
        out.writeBytes(array, from, to);
        out.writeLong(first);
        if (count > 1) {
            out.writeLong(last);
            out.writeUnsigned(count);
        }
    }

    /**
     * @param in of that array
     */
    TextEntry unpack(byte[] packed, ByteReader in) {
        long head = in.readUnsigned();
        boolean several = (head & 1) == 1;
        array = packed;
        from = in.position();
        in.skip((int) (head >>> 1));
        to = in.position();
        first = in.readLong();
        last = several ? in.readLong() : first;
        count = several ? in.readUnsigned() : 1;
        return this;
    }

    /**
     * Writes it for {@link DistinctValue#read} on another node. Earlier releases find a string by
     * the number that comes with it, which has to be its {@link Arrays#hashCode(byte[])}.
     */
    void send(ByteWriter out) {
        byte[] text = text();
        DistinctValue.write(Arrays.hashCode(text), text, count, first, last, out);
    }
}
