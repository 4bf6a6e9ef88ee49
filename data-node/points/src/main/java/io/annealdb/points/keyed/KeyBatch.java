package io.annealdb.points.keyed;

import io.annealdb.points.ByteHash;
import java.util.Arrays;

/** Copies of a few series keys that are looked up together. It is reused; for one thread. */
public final class KeyBatch {
    public static final int SIZE_MAX = 64;

    private final int[] offsets = new int[SIZE_MAX + 1];
    private byte[] bytes = new byte[0];
    private int size;

    /** Adds the key in the first {@code length} bytes. */
    public void add(byte[] key, int length) {
        int offset = offsets[size];
        if (offset + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (offset + length));
        }
        System.arraycopy(key, 0, bytes, offset, length);
        offsets[++size] = offset + length;
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    /** As that of the series key. */
    public int hash(int index) {
        return ByteHash.of(bytes, offsets[index], offsets[index + 1]);
    }

    public int length(int index) {
        return offsets[index + 1] - offsets[index];
    }

    public boolean isEqual(int index, byte[] key) {
        return Arrays.equals(bytes, offsets[index], offsets[index + 1], key, 0, key.length);
    }
}
