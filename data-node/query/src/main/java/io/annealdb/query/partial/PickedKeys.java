package io.annealdb.query.partial;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.Arrays;
import java.util.Optional;

/**
 * The keys at some places among those of a bucket that was taken to be complete; never changed.
 *
 * @param count of all its keys
 * @param keys beside the places
 */
record PickedKeys(long count, long[] places, long[] keys) {
    private static final int OBJECT_BYTES = 64;
    private static final long[] NONE = {};

    /** Of a bucket to which more has come after its keys were picked. */
    static PickedKeys lost(long count) {
        return new PickedKeys(count, NONE, NONE);
    }

    boolean areLost() {
        return places.length == 0;
    }

    long heapBytes() {
        return OBJECT_BYTES + 2L * Long.BYTES * places.length;
    }

    /** As {@link BucketKeys#keysAt}. */
    Optional<long[]> keysAt(long[] wanted) {
        if (Arrays.equals(wanted, places)) {
            return Optional.of(keys);
        }
        long[] found = new long[wanted.length];
        for (int at = 0; at < found.length; at++) {
            int offset = Longs.indexOf(places, wanted[at]);
            if (offset < 0) {
                return Optional.empty();
            }
            found[at] = keys[offset];
        }
        return Optional.of(found);
    }

    void save(ByteWriter out) {
        out.writeUnsigned(count);
        out.writeUnsigned(places.length);
        for (int at = 0; at < places.length; at++) {
            out.writeUnsigned(places[at]);
            out.writeLong(keys[at]);
        }
    }

    /**
     * @throws MalformedException if these are not the bytes of {@link #save}
     */
    static PickedKeys load(ByteReader in) {
        long count = in.readUnsigned();
        if (count <= 0) {
            throw new MalformedException("values that were picked among " + count);
        }
        long[] places = new long[in.readCount(in.remaining() / Long.BYTES, "picked values")];
        long[] keys = new long[places.length];
        for (int at = 0; at < places.length; at++) {
            places[at] = in.readUnsigned();
            keys[at] = in.readLong();
        }
        return new PickedKeys(count, places, keys);
    }
}
